package id.kabar.notification.inbox;

/** The email becomes a dead letter. */
public record Failed(ClaimedEmail email, FailedAttempt attempt) implements Result {}
