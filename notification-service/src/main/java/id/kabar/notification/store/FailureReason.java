package id.kabar.notification.store;

/**
 * Refines a {@link Cause} where a rule depends on more than the cause. Rules read this code, never
 * the detail beside it. The names are stored.
 */
public enum FailureReason {
  /** order-service lacks the order, email or files. The shop's repeated request requeues it. */
  REQUEST_LOST,
  /** Its kind has no usable templates. It is retried when they appear. */
  TEMPLATES_MISSING,
  /** A template failed on this email's data. */
  TEMPLATE_FAILED
}
