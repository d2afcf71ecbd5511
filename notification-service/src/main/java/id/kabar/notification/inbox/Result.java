package id.kabar.notification.inbox;

/** The outcome of a claim, which {@link Results} records. */
public sealed interface Result permits Sent, Erased, Retry, Failed {

  ClaimedEmail email();
}
