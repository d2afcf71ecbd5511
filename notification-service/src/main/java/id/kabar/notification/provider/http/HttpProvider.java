package id.kabar.notification.provider.http;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.EmailSettings;
import java.net.URI;
import java.util.UUID;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Component;

/** Takes emails as {@code email-stub} does, with an {@code Idempotency-Key}. */
@Component("http")
@Lazy
final class HttpProvider implements EmailProvider {

  private final HttpApi api;
  private final URI messages;
  private final EmailSettings.Http settings;

  HttpProvider(HttpApi api, EmailSettings settings) {
    this.api = api;
    this.messages = HttpApi.below(settings.url(), settings.http().path());
    this.settings = settings.http();
  }

  @Override
  public String send(UUID key, Email email) {
    return api.post(
        messages,
        headers -> {
          headers.set("Idempotency-Key", key.toString());
          if (!settings.credentials().isBlank()) {
            headers.set(settings.credentialsHeader(), settings.credentials().strip());
          }
        },
        email,
        null,
        "email.url, email.http.path and email.http.credentials");
  }
}
