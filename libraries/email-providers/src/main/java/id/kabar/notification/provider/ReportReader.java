package id.kabar.notification.provider;

import java.util.List;

/**
 * Authenticates and parses one provider's webhook. Readers are independent of {@code
 * email.provider}, because reports also concern emails that were sent over SMTP or before the
 * provider was changed.
 */
public interface ReportReader {

  /** The provider's name; its webhook is {@code POST /webhooks/NAME}. */
  String provider();

  /** Whether the webhook's credentials are configured. */
  boolean isEnabled();

  /** The size limit of a request body. */
  default int maxBodyBytes() {
    return 65_536;
  }

  /**
   * Returns the reports in a request, without events that Kabar does not record, such as clicks.
   *
   * @throws WebhookNotAuthentic unless the request comes from the provider
   * @throws IllegalArgumentException if the request is malformed
   */
  List<DeliveryReport> read(WebhookRequest request);
}
