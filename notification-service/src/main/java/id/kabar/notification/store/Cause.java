package id.kabar.notification.store;

/** Why an email became a dead letter. */
public enum Cause {
  /** The record is not a valid event. */
  POISON,
  /** The provider rejected this email. */
  REJECTED,
  /** The provider rejected the credentials. */
  CREDENTIALS_REFUSED,
  /** The provider was down, slow or throttling for too long. */
  PROVIDER_UNAVAILABLE,
  /** The email may have been sent, and the provider would not detect a duplicate. */
  OUTCOME_UNKNOWN,
  /** The provider accepted the email, and the customer's mail server rejected it. */
  BOUNCED,
  /** The provider accepted the email but reported that it did not send it, as for a quota. */
  NOT_SENT_BY_PROVIDER,
  /** An operator discarded the email while it was waiting. */
  WITHDRAWN,
  /** An internal error. */
  UNEXPECTED
}
