package id.kabar.notification.inbox;

/** The email is not sent because its customer was erased. */
public record Erased(ClaimedEmail email) implements Result {}
