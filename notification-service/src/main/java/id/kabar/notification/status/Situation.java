package id.kabar.notification.status;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;

/**
 * What support staff need to know about an email. It is finer than {@link EmailState}, and depends
 * only on this service's records.
 */
public enum Situation {
  /** Kabar sends it without anyone's help. */
  WAITING,
  SENT,
  DELIVERED,
  /** Its outcome was unknown until a member of staff confirmed it. */
  ARRIVED,
  COMPLAINED,
  ADDRESS_UNKNOWN,
  MAILBOX_FULL,
  SUPPRESSED,
  /** The recipient has opted out at the provider. */
  UNSUBSCRIBED,
  BLOCKED,
  /** The address is at fault, without evidence that it does not exist. */
  BOUNCED,
  /** Rejected or given up by the provider, without evidence of why. */
  UNDELIVERED,
  OUTCOME_UNKNOWN,
  /** Not sent, for a cause that has nothing to do with the recipient. */
  FAILED,
  /** Its kind or brand is misspelt, or has no usable templates. */
  TEMPLATES_MISSING,
  /** Withheld, because a correction of its address has failed or was lost. */
  ADDRESS_IN_DOUBT,
  REPLACED,
  DISCARDED,
  EXPIRED,
  /** It has expired, and an earlier attempt may have been accepted. */
  EXPIRED_IN_DOUBT,
  ERASED,
  PRUNED;

  /** Whether it has arrived, or nothing suggests otherwise. */
  public boolean isSuccess() {
    return this == SENT || this == DELIVERED || this == ARRIVED || this == COMPLAINED;
  }

  /** Whether it bounced or was rejected, so that it certainly has not arrived. */
  public boolean isRejection() {
    return switch (this) {
      case ADDRESS_UNKNOWN, MAILBOX_FULL, SUPPRESSED, UNSUBSCRIBED, BLOCKED, BOUNCED, UNDELIVERED ->
          true;
      default -> false;
    };
  }

  /** Whether only the recipient's address or mailbox is at fault, which needs no operator. */
  public boolean isWrongAddress() {
    return this == ADDRESS_UNKNOWN || this == BOUNCED || this == SUPPRESSED || this == MAILBOX_FULL;
  }

  /** Whether it says nothing about a later address. An opt-out also applies to that one. */
  public boolean concernsOneAddress() {
    return isSuccess() || this == OUTCOME_UNKNOWN || (isRejection() && this != UNSUBSCRIBED);
  }

  static Situation of(EmailFacts email) {
    return switch (email.nextActor()) {
      case KABAR -> WAITING;
      case PERSON -> email.openDeadLetter().map(open -> ofFailure(open, email)).orElse(FAILED);
      case NOBODY -> email.isReplaced() ? REPLACED : ofFinished(email);
    };
  }

  private static Situation ofFinished(EmailFacts email) {
    return switch (email.progress().state()) {
      case SENT -> email.hasComplaint() ? COMPLAINED : email.confirmedBy() == null ? SENT : ARRIVED;
      case DELIVERED -> email.hasComplaint() ? COMPLAINED : DELIVERED;
      case EXPIRED -> email.mayHaveArrived() ? EXPIRED_IN_DOUBT : EXPIRED;
      case ERASED -> ERASED;
      case PRUNED -> PRUNED;
      default -> email.wasErasedAfterReportedFailure() ? ERASED : DISCARDED;
    };
  }

  private static Situation ofFailure(DeadLetter deadLetter, EmailFacts email) {
    if (deadLetter.waitsForTemplates()) {
      return TEMPLATES_MISSING;
    }
    if (deadLetter.reason() == FailureReason.ADDRESS_IN_DOUBT && !email.mayHaveArrived()) {
      return ADDRESS_IN_DOUBT;
    }
    // Also if a later attempt was rejected.
    return email.mayHaveArrived()
        ? OUTCOME_UNKNOWN
        : ofFailure(deadLetter.cause(), deadLetter.detail());
  }

  /** What one failed attempt or report amounts to. */
  public static Situation ofFailure(Cause cause, String detail) {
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
      case MAILBOX_DISABLED -> BOUNCED;
      case UNSUBSCRIBED -> UNSUBSCRIBED;
      case BLOCKED, UNAUTHENTICATED -> BLOCKED;
    };
  }
}
