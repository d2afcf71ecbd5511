package id.kabar.notification.inbox;

import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import org.jspecify.annotations.Nullable;

/** The email becomes a dead letter. */
public record Failed(ClaimedEmail email, FailedAttempt attempt) implements Result {

  @Override
  public Failed withRecipient(short hash) {
    return new Failed(email, attempt.withRecipient(hash));
  }

  /** Gives up on an email before a call. An earlier unknown outcome replaces the given cause. */
  public static Failed withoutCall(
      ClaimedEmail email, Cause cause, @Nullable FailureReason reason, String detail) {
    UnknownAttempts unknown = email.unknown();
    if (unknown == null) {
      return new Failed(email, new FailedAttempt(cause, detail, null, null, false, reason));
    }
    String doubt =
        ". An earlier attempt, at or after " + unknown.since() + ", may have been accepted";
    return new Failed(
        email, new FailedAttempt(Cause.OUTCOME_UNKNOWN, detail + doubt, null, null, false, reason));
  }
}
