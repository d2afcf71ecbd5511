package id.kabar.notification.sending.failure;

/** Which emails a failure concerns, and what follows for them. */
public enum Scope {
  /** Other emails would fail too, so all of them wait. */
  ALL_EMAILS,
  /** A quota or rate limit has turned out to apply to this email only, so it spends attempts. */
  SPENDS_ATTEMPTS,
  /** The other calls add nothing. Sending continues, and the kind decides on this email. */
  BY_FAILURE_KIND
}
