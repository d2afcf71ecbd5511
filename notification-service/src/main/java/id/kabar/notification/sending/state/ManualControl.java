package id.kabar.notification.sending.state;

/** The operator's override of the sending state. */
public enum ManualControl {
  /** No override. */
  AUTOMATIC,
  /** Emails wait until an operator resumes sending. */
  PAUSED,
  /** The circuit breaker and Retry-After are ignored; account and quota failures back off. */
  FORCED
}
