package id.kabar.notification.operations.support;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.status.Delay;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Progress;
import org.jspecify.annotations.Nullable;

/** Words what an email waits for. */
final class Waits {

  private Waits() {}

  /** One plain sentence for support staff. */
  static String sentence(Delay delay) {
    return switch (delay) {
      case PROVIDER_RESPONSE -> "It is being sent right now.";
      case QUEUE, REPLAY -> "It is in the queue, and is sent after the emails ahead of it.";
      case EARLIER_EMAIL -> "It waits until an earlier email of this order has been sent.";
      case NEXT_ATTEMPT -> "It has not been sent yet, and Kabar will try again automatically.";
      case PAUSE -> "Sending is paused, so it waits until an operator resumes it.";
      case RATE_LIMIT ->
          "The email provider limits how much the shop may send, so it waits until the provider allows more.";
      case ACCOUNT ->
          "The email provider rejects the shop's account, so it waits until an operator has fixed that.";
      case OUTAGE -> "The email provider is unavailable, so it waits until the provider is back.";
      case LEDGER_CHECK -> "It waits until Kabar has checked its record of sent emails.";
      case RECOVERY -> "It was lost before it was queued, and waits until Kabar has recovered it.";
      case PUBLICATION, UNREAD, UNREAD_OR_LOST ->
          "It has not reached the queue yet; if this lasts more than a few minutes, ask an operator.";
    };
  }

  /** Completes "Waiting for" in the terms of operators; null if nothing more is going to happen. */
  static @Nullable String of(EmailFacts email) {
    Progress progress = email.progress();
    if (progress.state() == EmailState.DEAD_LETTER || progress.state() == EmailState.BOUNCED) {
      return email.openDeadLetter().map(Waits::of).orElse(null);
    }
    return switch (progress.delay()) {
      case null -> null;
      case PUBLICATION -> progress.detail();
      case UNREAD -> "notification-service to read it from Kafka";
      case UNREAD_OR_LOST ->
          "its event, which is either unread in Kafka or lost; reconciliation is off, so a lost event is not recovered";
      case RECOVERY -> "reconciliation to recover the lost event";
      case LEDGER_CHECK -> "the ledger to be verified, which requires Kafka and the database";
      case REPLAY -> "its replay";
      case QUEUE -> "the emails ahead of it in the queue";
      case EARLIER_EMAIL -> "an earlier email of this order";
      case NEXT_ATTEMPT -> "the next attempt";
      case PAUSE -> "sending to be resumed; " + progress.detail();
      case RATE_LIMIT -> "the provider's rate limit or quota";
      case ACCOUNT -> "the provider account or its settings to be fixed: " + progress.detail();
      case OUTAGE -> "the end of a provider outage";
      case PROVIDER_RESPONSE -> "the provider's response";
    };
  }

  static String of(DeadLetter deadLetter) {
    if (deadLetter.waitsForTemplates()) {
      return "its templates; add them, or if the kind or brand is misspelt, discard dead letter "
          + deadLetter.id();
    }
    return (deadLetter.nextActor() == NextActor.KABAR
            ? "an automatic retry of"
            : "an operator to resolve")
        + " dead letter "
        + deadLetter.id()
        + " ("
        + deadLetter.cause()
        + ")";
  }
}
