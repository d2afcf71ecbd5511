package id.kabar.notification.recovery.redelivery;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.status.Destination;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether and where an email may go again. What the ledger allows for a stored record is
 * part of the SQL function {@code dead_letter_status}, from which the automatic retries select too.
 */
public final class RedeliveryPolicy {

  /** An event that has not arrived after this time is not expected any more. */
  private static final Duration LATEST_ARRIVAL = Duration.ofDays(7);

  /** What a person has requested. */
  enum Intent {
    /** One more email of this event, whatever became of the earlier ones. */
    RESEND,
    /** This email once more, by a replay or a new email. */
    SEND_AGAIN,
    /** The same, even if it may have arrived. */
    SEND_AGAIN_DESPITE_DOUBT,
    /** A new email in place of one that has certainly not arrived. */
    REPLACE
  }

  sealed interface Decision {
    /** The stored record returns to the inbox under its own id. */
    record Replay(DeadLetter deadLetter) implements Decision {}

    /** A new email is built from the event in order-service. */
    record SendNew(EmailFacts email, OrderEvent event, String recipient) implements Decision {}

    record Reject(Obstacle obstacle) implements Decision {}
  }

  private RedeliveryPolicy() {}

  /** {@code to} is another recipient, for this email only. */
  static Decision decide(EmailFacts email, Intent intent, @Nullable String to) {
    Obstacle obstacle = obstacleInContent(email, intent, to);
    if (obstacle == null && intent != Intent.RESEND) {
      obstacle = obstacleInOutcome(email, intent, to);
    }
    if (obstacle != null) {
      return new Decision.Reject(obstacle);
    }
    DeadLetter stored = storedRecord(email);
    if (stored != null && to == null && prefersReplay(email, intent, stored)) {
      return new Decision.Replay(stored);
    }
    OrderEvent event = requireNonNull(email.event());
    Obstacle pending = obstacleInEvent(email, event);
    return pending != null
        ? new Decision.Reject(pending)
        : new Decision.SendNew(email, event, requireNonNullElse(to, event.recipient()));
  }

  /** What "Send again" would be rejected for even after a confirmation; null if nothing. */
  public static @Nullable Obstacle obstacleToSendingAgain(EmailFacts email) {
    return decide(email, Intent.SEND_AGAIN_DESPITE_DOUBT, null) instanceof Decision.Reject rejected
        ? rejected.obstacle()
        : null;
  }

  /** Whether "Send again" to the customer's address would be accepted after a confirmation. */
  public static boolean maySendToCustomer(EmailFacts email) {
    return decide(email, Intent.SEND_AGAIN_DESPITE_DOUBT, customersAddress(email))
        instanceof Decision.SendNew;
  }

  static String customersAddress(EmailFacts email) {
    OrderEvent event = email.event();
    if (event == null || !event.isForCustomer()) {
      throw new RedeliveryRejected(
          event == null ? Obstacle.NO_SUCH_EMAIL : Obstacle.NOT_FOR_CUSTOMER);
    }
    return event.recipient();
  }

  /**
   * What an operator's replay is rejected for; null if nothing. It needs no event, so it also works
   * while order-service is unavailable.
   */
  public static @Nullable Refusal refusalOfReplay(DeadLetter deadLetter, boolean force) {
    Refusal refusal = deadLetter.refusal();
    return force && refusal != null && refusal.yieldsToForce() ? null : refusal;
  }

  /** An accepted email is no longer stored, and the provider would drop its key as a duplicate. */
  static boolean needsNewEmail(DeadLetter deadLetter) {
    return deadLetter.cause().isReported();
  }

  private static @Nullable Obstacle obstacleInContent(
      EmailFacts email, Intent intent, @Nullable String to) {
    if (email.isErased()) {
      return Obstacle.ERASED;
    }
    if (email.isSecret()) {
      return Obstacle.SECRET;
    }
    if (email.isPrivate()
        && (to != null || intent == Intent.RESEND || email.nextActor() == NextActor.NOBODY)) {
      return Obstacle.PRIVATE;
    }
    if (email.isExpired()) {
      return Obstacle.EXPIRED;
    }
    if (email.dataExpiredAt() != null) {
      return Obstacle.CUSTOMER_DATA_EXPIRED;
    }
    if (email.hasExpiredData()) {
      return Obstacle.DATA_EXPIRED;
    }
    if (email.hasExpiredAttachments()) {
      return Obstacle.ATTACHMENTS_EXPIRED;
    }
    if (email.isCopy() && (to != null || !mayReplay(intent))) {
      return Obstacle.COPY_NOT_RESENDABLE;
    }
    return email.event() == null ? Obstacle.NO_SUCH_EMAIL : null;
  }

  private static @Nullable Obstacle obstacleInOutcome(
      EmailFacts email, Intent intent, @Nullable String to) {
    Situation situation = email.situation();
    if (situation == Situation.WAITING || situation == Situation.TEMPLATES_MISSING) {
      return Obstacle.PENDING;
    }
    if (situation == Situation.REPLACED) {
      return Obstacle.ALREADY_SENT_AGAIN;
    }
    if (situation == Situation.COMPLAINED
        || email.hasComplaintAt(to)
        || (situation == Situation.DISCARDED && email.mayHaveArrived())) {
      return Obstacle.UNWANTED;
    }
    if (email.isCopy() && situation == Situation.ADDRESS_UNKNOWN) {
      return Obstacle.COPY_NOT_REPLAYABLE;
    }
    if (to == null && hasOwnAddress(email) && (storedRecord(email) == null || !mayReplay(intent))) {
      return email.isCopy() ? Obstacle.COPY_NOT_REPLAYABLE : Obstacle.RECIPIENT_UNKNOWN;
    }
    return email.risksDuplicate() && intent != Intent.SEND_AGAIN_DESPITE_DOUBT
        ? Obstacle.MAY_HAVE_ARRIVED
        : null;
  }

  /** The recipient would get two emails if an earlier one of the event could still be sent. */
  private static @Nullable Obstacle obstacleInEvent(EmailFacts email, OrderEvent event) {
    OrderRecords records = email.records();
    List<StoredEmail> earlier = records.emailsAbout(event);
    if (!earlier.isEmpty()) {
      return earlier.stream().anyMatch(each -> each.dueAt() != null) ? Obstacle.PENDING : null;
    }
    if (records.isMissing(event)) {
      return Obstacle.EVENT_MISSING;
    }
    boolean expected =
        records.unreadable(event).findAny().isEmpty()
            && !event.state().equals("DISCARDED")
            && event.occurredAt().plus(LATEST_ARRIVAL).isAfter(email.readAt());
    return expected || event.waitsFor() != null ? Obstacle.PENDING : null;
  }

  /**
   * A new email is more promising if a replay has failed before, the record is invalid or has an
   * old address, or the provider would take it for a duplicate.
   */
  private static boolean prefersReplay(EmailFacts email, Intent intent, DeadLetter stored) {
    boolean promising =
        stored.replays() == 0
            && stored.cause() != Cause.POISON
            && email.destination() != Destination.FORMER
            && !email.mayHaveFailedAtFormerAddress()
            && (stored.cause() != Cause.OUTCOME_UNKNOWN
                || stored.refusal() == Refusal.OUTCOME_UNKNOWN);
    return mayReplay(intent) && (promising || hasOwnAddress(email));
  }

  private static boolean mayReplay(Intent intent) {
    return intent == Intent.SEND_AGAIN || intent == Intent.SEND_AGAIN_DESPITE_DOUBT;
  }

  /** Such an address is not in the event, so only the stored record has it. */
  private static boolean hasOwnAddress(EmailFacts email) {
    return email.isCopy() || email.isRedirected();
  }

  private static @Nullable DeadLetter storedRecord(EmailFacts email) {
    return email
        .openDeadLetter()
        .filter(open -> open.nextActor() == NextActor.PERSON && !needsNewEmail(open))
        .orElse(null);
  }
}
