package id.kabar.notification.provider;

/** A webhook request failed authentication. The message is returned to the caller and logged. */
public final class WebhookNotAuthentic extends RuntimeException {

  public WebhookNotAuthentic(String message) {
    super(message);
  }
}
