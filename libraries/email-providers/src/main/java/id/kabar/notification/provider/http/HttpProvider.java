package id.kabar.notification.provider.http;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.settings.EmailSettings;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/** Posts the email as JSON, with the event id as its {@code Idempotency-Key}. */
@Component("http")
@Lazy
final class HttpProvider implements HttpEmailProvider {

  private static final String SETTINGS = "email.url, email.http.path and email.http.credentials";

  /** Statuses that concern every request, so they do not show what the endpoint supports. */
  private static final Map<Integer, FailureKind> INCONCLUSIVE =
      Map.of(
          401, FailureKind.ACCOUNT,
          408, FailureKind.UNAVAILABLE,
          429, FailureKind.RATE_LIMIT,
          502, FailureKind.UNAVAILABLE,
          503, FailureKind.UNAVAILABLE,
          504, FailureKind.UNAVAILABLE);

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
    if (!email.attachments().isEmpty()) {
      requireAttachmentSupport();
    }
    ApiResponse response =
        api.submit(messages, headers -> addHeaders(key, email, headers), email, handover);
    if (!response.isSuccessful()) {
      throw new EmailNotSent(response.failure().withSettings(SETTINGS));
    }
    return response.messageId("/id");
  }

  /** An endpoint that does not know the field would send the email without its attachments. */
  private void requireAttachmentSupport() {
    ApiResponse response = api.options(messages, this::authenticate);
    if (response.isSuccessful() && response.header("Accept-Attachments").equalsIgnoreCase("true")) {
      return;
    }
    FailureKind kind = INCONCLUSIVE.get(response.status());
    throw new EmailNotSent(
        kind != null
            ? response.failure().withHint(kind).withSettings(SETTINGS)
            : FailureReport.noResponse(
                Stage.PREPARE,
                "The endpoint at email.url does not declare that it sends attachments: its response to OPTIONS (HTTP "
                    + response.status()
                    + ") must be a 2xx with the header Accept-Attachments: true"));
  }

  private void addHeaders(UUID key, Email email, HttpHeaders headers) {
    headers.set("Idempotency-Key", key.toString());
    if (email.confidential()) { // a header, because an endpoint may reject an unknown field
      headers.set("Kabar-Confidential", "true");
    }
    authenticate(headers);
  }

  private void authenticate(HttpHeaders headers) {
    String credentials = settings.credentials();
    if (credentials != null && !credentials.isBlank()) {
      headers.set(settings.credentialsHeader(), credentials.strip());
    }
  }

  @Override
  public boolean supportsBrands() {
    return true;
  }

  @Override
  public boolean supportsAttachments() {
    return true;
  }

  @Override
  public boolean supportsInlineAttachments() {
    return true;
  }

  @Override
  public boolean supportsIdempotencyKeys() {
    URI idempotent = settings.idempotentUrl();
    return idempotent != null && HttpApi.below(idempotent, settings.path()).equals(messages);
  }

  @Override
  public Optional<Duration> maxCallTime() {
    return supportsIdempotencyKeys() ? Optional.empty() : Optional.of(api.timeoutWithoutKeys());
  }

  @Override
  public String idempotencyScope() {
    return messages.getHost();
  }
}
