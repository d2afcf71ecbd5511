package id.kabar.notification.store;

/** The email is not sent because its customer was erased. */
public record Erased(ClaimedEmail email) implements Result {}
