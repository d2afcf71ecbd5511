package id.kabar.notification.provider.resend;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.WireMockServer;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.http.HttpProviderTest;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.GivenSettings;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers that Resend documents. */
class ResendProviderTest {

  private static final WireMockServer RESEND = new WireMockServer(wireMockConfig().dynamicPort());
  private static final Email EMAIL =
      new Email("Shop <no-reply@shop.example>", "budi@example.com", "Paid", "text", "<p>html</p>");

  private final UUID key = UUID.randomUUID();

  @BeforeAll
  static void start() {
    RESEND.start();
  }

  @AfterAll
  static void stop() {
    RESEND.stop();
  }

  @Test
  void anEmailGoesUnderItsKeyAndTheShopsCredentials() {
    answers(200, "{\"id\": \"49a3999c\"}");

    assertThat(provider("re_123").send(key, EMAIL)).isEqualTo("49a3999c");

    RESEND.verify(
        postRequestedFor(urlEqualTo("/emails"))
            .withHeader("Authorization", equalTo("Bearer re_123"))
            .withHeader("Idempotency-Key", equalTo(key.toString()))
            .withRequestBody(
                equalToJson(
                    """
                    {"from": "Shop <no-reply@shop.example>", "to": ["budi@example.com"],
                     "subject": "Paid", "text": "text", "html": "<p>html</p>"}
                    """)));
  }

  @ParameterizedTest
  @CsvSource({
    "400, validation_error, REJECTED",
    "401, missing_api_key, CREDENTIALS_REFUSED",
    "403, invalid_api_key, CREDENTIALS_REFUSED",
    "403, validation_error, CREDENTIALS_REFUSED",
    "404, not_found, NOT_AN_API",
    "405, method_not_allowed, NOT_AN_API",
    "409, concurrent_idempotent_requests, KEY_IN_FLIGHT",
    "409, invalid_idempotent_request, OTHER_TEXT",
    "422, missing_required_field, REJECTED",
    "422, invalid_from_address, CREDENTIALS_REFUSED",
    "429, rate_limit_exceeded, THROTTLED",
    "429, daily_quota_exceeded, THROTTLED",
    "500, application_error, UNAVAILABLE"
  })
  void anErrorIsJudgedByItsName(int status, String name, Kind kind) {
    answers(
        status,
        String.format(
            Locale.ROOT,
            "{\"statusCode\": %d, \"name\": \"%s\", \"message\": \"budi\"}",
            status,
            name));

    Failure failure =
        catchThrowableOfType(EmailNotSent.class, () -> provider("re_123").send(key, EMAIL))
            .failure();

    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.why()).doesNotContain("budi");
  }

  @Test
  void withoutAnApiKeyNothingStarts() {
    assertThatThrownBy(() -> provider(" ")).hasMessageContaining("email.resend.api-key");
  }

  private static void answers(int status, String body) {
    RESEND.resetAll();
    RESEND.stubFor(
        post(urlEqualTo("/emails")).willReturn(aResponse().withStatus(status).withBody(body)));
  }

  private static EmailProvider provider(String apiKey) {
    EmailSettings settings =
        GivenSettings.email("resend.url", RESEND.baseUrl(), "resend.api-key", apiKey);
    return new ResendProvider(HttpProviderTest.api(settings), settings);
  }
}
