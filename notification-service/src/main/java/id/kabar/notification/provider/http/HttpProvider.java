package id.kabar.notification.provider.http;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.settings.EmailSettings;
import java.net.URI;
import java.util.UUID;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/** Posts the email as JSON, with the event id as its {@code Idempotency-Key}. */
@Component("http")
@Lazy
final class HttpProvider implements HttpEmailProvider {

  private final HttpApi api;
  private final URI messages;
  private final HttpSettings settings;

  HttpProvider(HttpApi api, EmailSettings email, HttpSettings settings) {
    this.api = api;
    this.messages = HttpApi.below(RequiredSetting.url("email.url", email.url()), settings.path());
    this.settings = settings;
  }

  @Override
  public String send(UUID key, Email email, Handover handover) {
    ApiResponse response =
        api.submit(messages, headers -> addHeaders(key, headers), email, handover);
    if (!response.isSuccessful()) {
      throw new EmailNotSent(
          response.failure().withSettings("email.url, email.http.path and email.http.credentials"));
    }
    return response.messageId("/id");
  }

  private void addHeaders(UUID key, HttpHeaders headers) {
    headers.set("Idempotency-Key", key.toString());
    String credentials = settings.credentials();
    if (credentials != null && !credentials.isBlank()) {
      headers.set(settings.credentialsHeader(), credentials.strip());
    }
  }

  @Override
  public boolean supportsIdempotencyKeys() {
    return true;
  }

  @Override
  public String idempotencyScope() {
    return messages.getHost();
  }
}
