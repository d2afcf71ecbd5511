package id.kabar.notification.support;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.store.Cause;

/**
 * What support staff need to know about an email. It is finer than {@link EmailState}, and depends
 * only on this service's records.
 */
public enum Situation {
  /** Kabar sends it without anyone's help. */
  WAITING("Waiting"),
  SENT("Sent"),
  DELIVERED("Delivered"),
  /** Its outcome was unknown until a member of staff confirmed it. */
  ARRIVED("Arrived"),
  COMPLAINED("Marked as spam"),
  ADDRESS_UNKNOWN("Address does not exist"),
  MAILBOX_FULL("Mailbox full"),
  SUPPRESSED("Address blocked by the provider"),
  BLOCKED("Blocked by a filter"),
  /** The provider blames the address, without evidence of why. */
  BOUNCED("Bounced"),
  /** Rejected or given up by the provider, without evidence of why. */
  UNDELIVERED("Not delivered"),
  OUTCOME_UNKNOWN("May have arrived"),
  /** Not sent, for a cause that has nothing to do with the recipient. */
  FAILED("Not sent"),
  REPLACED("Sent again"),
  DISCARDED("Discarded"),
  ERASED("Customer erased"),
  PRUNED("No longer recorded");

  private final String label;

  Situation(String label) {
    this.label = label;
  }

  /** A few plain words for a list. */
  public String label() {
    return label;
  }

  /** Whether nothing more happens until a member of staff acts. */
  public boolean needsAttention() {
    return isRejection() || this == OUTCOME_UNKNOWN || this == FAILED;
  }

  /** Whether it has arrived, or nothing suggests otherwise. */
  boolean isSuccess() {
    return this == SENT || this == DELIVERED || this == ARRIVED || this == COMPLAINED;
  }

  /** Whether it bounced or was rejected, so that it certainly has not arrived. */
  boolean isRejection() {
    return switch (this) {
      case ADDRESS_UNKNOWN, MAILBOX_FULL, SUPPRESSED, BLOCKED, BOUNCED, UNDELIVERED -> true;
      default -> false;
    };
  }

  static Situation of(EmailFacts email) {
    if (email.isReplaced()) {
      return REPLACED;
    }
    return switch (email.progress().state()) {
      case WAITING, SENDING, MISSING -> email.isUnreadable() ? FAILED : WAITING;
      case SENT -> email.hasComplaint() ? COMPLAINED : email.confirmedBy() == null ? SENT : ARRIVED;
      case DELIVERED -> email.hasComplaint() ? COMPLAINED : DELIVERED;
      case BOUNCED, DEAD_LETTER ->
          email.openDeadLetter().map(open -> ofFailure(open, email)).orElse(DISCARDED);
      case DISCARDED -> DISCARDED;
      case ERASED -> ERASED;
      case PRUNED -> PRUNED;
    };
  }

  private static Situation ofFailure(DeadLetter deadLetter, EmailFacts email) {
    if (deadLetter.redrivesAutomatically()) {
      return WAITING;
    }
    // Also if a later attempt was rejected.
    return email.mayHaveArrived()
        ? OUTCOME_UNKNOWN
        : ofFailure(deadLetter.cause(), deadLetter.detail());
  }

  /** What one failed attempt or report amounts to. */
  static Situation ofFailure(Cause cause, String detail) {
    return switch (cause) {
      case REJECTED, NOT_SENT_BY_PROVIDER ->
          BounceReason.of(detail).map(Situation::of).orElse(UNDELIVERED);
      case BOUNCED -> BounceReason.of(detail).map(Situation::of).orElse(BOUNCED);
      case OUTCOME_UNKNOWN -> OUTCOME_UNKNOWN;
      case POISON, CREDENTIALS_REFUSED, PROVIDER_UNAVAILABLE, WITHDRAWN, UNEXPECTED -> FAILED;
    };
  }

  private static Situation of(BounceReason reason) {
    return switch (reason) {
      case ADDRESS_UNKNOWN -> ADDRESS_UNKNOWN;
      case MAILBOX_FULL -> MAILBOX_FULL;
      case SUPPRESSED -> SUPPRESSED;
      case BLOCKED -> BLOCKED;
    };
  }
}
