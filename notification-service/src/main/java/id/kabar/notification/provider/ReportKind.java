package id.kabar.notification.provider;

/** What a delivery report states. Every kind proves that the provider accepted the request. */
public enum ReportKind {
  /** The provider has queued the email. */
  ACCEPTED,
  /** Delivery failed temporarily, and the provider is still retrying. */
  DELAYED,
  /** The customer's mail server accepted the email. */
  DELIVERED,
  /** The provider has stopped trying because of the recipient: unknown, full or suppressed. */
  BOUNCED,
  /** The provider did not send the email for another reason, such as the shop's quota. */
  FAILED,
  /** The customer marked the email as spam. */
  COMPLAINED
}
