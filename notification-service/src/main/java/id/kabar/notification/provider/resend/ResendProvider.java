package id.kabar.notification.provider.resend;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.EmailSettings;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;

/** Resend's {@code POST /emails}. It names its errors, as two of them share a status. */
@Component("resend")
@Lazy
final class ResendProvider implements EmailProvider {

  private final HttpApi api;
  private final URI emails;
  private final String apiKey;

  ResendProvider(HttpApi api, EmailSettings settings) {
    this.api = api;
    this.emails = HttpApi.below(settings.resend().url(), "/emails");
    this.apiKey = settings.resend().apiKey().strip();
    if (apiKey.isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "email.resend.api-key", "", "Resend takes no emails without one: make it at Resend.");
    }
  }

  /** What Resend's API calls an email. */
  private record Message(String from, List<String> to, String subject, String text, String html) {}

  @Override
  public String send(UUID key, Email email) {
    return api.post(
        emails,
        headers -> {
          headers.setBearerAuth(apiKey);
          headers.set("Idempotency-Key", key.toString());
        },
        new Message(email.from(), List.of(email.to()), email.subject(), email.text(), email.html()),
        ResendProvider::kind,
        "email.resend.api-key, and that the domain of email.from is verified at Resend");
  }

  private static Kind kind(Kind byStatus, String error) {
    return switch (error) {
      case "invalid_idempotent_request" -> Kind.OTHER_TEXT;
      case "concurrent_idempotent_requests" -> Kind.KEY_IN_FLIGHT;
      case "invalid_from_address" -> Kind.CREDENTIALS_REFUSED;
      default -> byStatus;
    };
  }
}
