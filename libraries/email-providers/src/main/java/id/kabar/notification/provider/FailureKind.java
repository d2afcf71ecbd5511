package id.kabar.notification.provider;

/** What a failed call concerns. */
public enum FailureKind {
  /** The mailbox or this message is permanently rejected, and the response identifies it. */
  RECIPIENT,
  /** Permanently rejected without a clear cause; the account's if other recipients get the same. */
  REJECTED,
  /** This email is temporarily rejected, as by greylisting. */
  DEFERRED,
  /** Credentials, sender, endpoint or another setting: no email will be accepted. */
  ACCOUNT,
  /** The account's hourly, daily or monthly quota is spent. */
  QUOTA,
  /** Too many calls in a short time. */
  RATE_LIMIT,
  /** No connection is free while others work. The email is retried shortly, at no cost. */
  BUSY,
  /** The provider failed, and certainly did not accept the email. */
  UNAVAILABLE,
  /** The provider failed, and may have accepted the email. */
  UNKNOWN,
  /** Another call with the same idempotency key is in flight. */
  KEY_IN_FLIGHT,
  /** The idempotency key was used before with different content, which may have been accepted. */
  KEY_CONFLICT
}
