package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.store.Cause;
import id.kabar.support.logging.Story;
import org.jspecify.annotations.Nullable;

/** The {@link Story} of one attempt. It uses only codes, because a reply may quote the email. */
final class AttemptStory {

  private AttemptStory() {}

  static void callRetried(ClaimedEmail email, Failure failure) {
    if (Story.isEnabled()) {
      log(
          email,
          "Call failed " + codes(failure.cause(), failure.report().status()) + "; calling again");
    }
  }

  static void ended(Result result, Route route) {
    if (!Story.isEnabled()) {
      return;
    }
    ClaimedEmail email = result.email();
    switch (result) {
      case Sent sent -> {
        String repeat = email.unknown() == null ? "" : " after an attempt with an unknown outcome";
        log(email, "Accepted by the provider (" + sent.provider() + ")" + repeat);
      }
      case Erased _ -> log(email, "Not sent, because the customer was erased");
      case Failed failed ->
          log(email, describe(failed.attempt()) + "; the email becomes a dead letter");
      case Retry retry -> {
        FailedAttempt attempt = retry.attempt();
        if (attempt != null) {
          String next =
              route.state().isActive()
                  ? "next attempt in " + retry.delay().toMillis() + " ms"
                  : "the email stays queued, and this provider is suspended";
          log(email, describe(attempt) + "; " + next);
        }
      }
    }
  }

  private static String describe(FailedAttempt attempt) {
    return (attempt.outcomeUnknown() ? "Attempt has an unknown outcome " : "Attempt failed ")
        + codes(attempt.cause(), attempt.providerStatus());
  }

  private static String codes(Cause cause, @Nullable Integer status) {
    return "(" + cause + (status == null ? "" : ", status " + status) + ")";
  }

  private static void log(ClaimedEmail email, String step) {
    Story.log(email.envelope().orderId(), email.eventId(), step);
  }
}
