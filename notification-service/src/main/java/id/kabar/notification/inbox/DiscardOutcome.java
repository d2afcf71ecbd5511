package id.kabar.notification.inbox;

/** The result of a request to discard a waiting email. */
public enum DiscardOutcome {
  DISCARDED,
  /** A provider is receiving it right now. */
  IN_FLIGHT,
  NOT_WAITING
}
