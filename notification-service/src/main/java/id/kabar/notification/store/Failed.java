package id.kabar.notification.store;

/** The email becomes a dead letter. */
public record Failed(ClaimedEmail email, FailedAttempt attempt) implements Result {}
