package id.kabar.notification.inbox;

/**
 * The next state of a claimed email: sent, erased, waiting for a retry, or a dead letter. {@link
 * Results} writes it to the database.
 */
public sealed interface Result permits Sent, Erased, Retry, Failed {

  ClaimedEmail email();

  /** The same with the hash of the address that its call used, if it records a call. */
  default Result withRecipient(short hash) {
    return this;
  }
}
