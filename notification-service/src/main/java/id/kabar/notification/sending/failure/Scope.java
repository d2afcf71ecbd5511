package id.kabar.notification.sending.failure;

/** Which emails a failure concerns, and what follows for them. */
public enum Scope {
  /** Other emails would fail too, so all of them wait. */
  ALL_EMAILS,
  /** A quota or rate limit has turned out to apply to this email only, so it spends attempts. */
  SPENDS_ATTEMPTS,
  /**
   * The provider's other calls do not change the diagnosis. Sending continues, and the {@code
   * FailureKind} decides whether this email is retried.
   */
  BY_FAILURE_KIND
}
