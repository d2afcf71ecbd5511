package id.kabar.notification.sending.state;

/** Why sending through the primary provider is not active. */
public enum SuspensionReason {
  /** The circuit breaker is open. */
  OUTAGE,
  /** The provider rejects the account or its settings. */
  REFUSED,
  /** A quota or rate limit was reached. */
  THROTTLED,
  /** An operator paused sending. */
  MANUAL
}
