package id.kabar.notification.store;

/**
 * Refines a {@link Cause} where a rule depends on more than the cause. Rules read this code, never
 * the detail beside it. The names are stored.
 */
public enum FailureReason {
  /** order-service lacks the order, email or files. The shop's repeated request requeues it. */
  REQUEST_LOST,
  /** A restore may have lost the record of sending it. No call is known. */
  RECORD_LOST,
  /** Another event has its order number, kind and reference, and may have been sent. */
  REPORTED_AGAIN,
  /** A correction of its order's address has failed or was lost. No provider was called. */
  ADDRESS_IN_DOUBT,
  /** Its kind or brand has no usable templates. It is retried when they appear. */
  TEMPLATES_MISSING,
  /** A template failed on this email's data. */
  TEMPLATE_FAILED
}
