package id.kabar.notification.provider.resend;

import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import com.standardwebhooks.Webhook;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.GivenMessages;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.WebhookNotAuthentic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ResendProviderTest extends ProviderContract {

  private static final String SECRET = "whsec_a2FiYXI=";

  @Override
  protected String name() {
    return "resend";
  }

  @Override
  protected List<String> settings() {
    return List.of("email.resend.api-key=re_123", "email.webhooks.secrets=" + SECRET);
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    return attachmentsAt(request, "/attachments", "filename", "content_type", "content");
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return fieldsNamed("content_id", request);
  }

  @Override
  protected String allowedContentIds() {
    return ".{1,127}";
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return okJson("{\"id\":\"m-1\"}");
  }

  @Test
  void postsTheDocumentedRequest() {
    provider.send(
        KEY, new Email("Shop <no-reply@shop.example>", "budi@example.com", "Paid", "text", "html"));

    server.verify(
        postRequestedFor(urlEqualTo("/emails"))
            .withHeader("Authorization", equalTo("Bearer re_123"))
            .withRequestBody(
                equalToJson(
                    """
                    {"from": "Shop <no-reply@shop.example>", "to": ["budi@example.com"],
                     "subject": "Paid", "text": "text", "html": "html",
                     "tags": [{"name": "kabar_event_id", "value": "%s"}]}
                    """
                        .formatted(KEY))));
  }

  @Test
  void quotesDisplayNames() {
    LoggedRequest request = post(GivenMessages.JAPANESE);

    assertThat(fieldsNamed("from", request))
        .containsExactly("\"株式会社 \\\"緑茶\\\", <東京>\" <shop@toko.example>");
    assertThat(fieldsNamed("reply_to", request))
        .containsExactly("\"Help <3, \\\"Tea\\\" \\\\ Co.\" <help@toko.example>");
  }

  @Test
  void omitsAMediaTypeThatContradictsTheExtension() {
    var files =
        List.of(
            new Attachment("a.CSV", "text/csv; charset=UTF-8", new byte[1]),
            new Attachment("a.txt", "text/csv", new byte[1]));

    assertThat(post(EMAIL.withAttachments(files)).getBodyAsString())
        .endsWith(
            """
            "attachments":[{"filename":"a.CSV","content_type":"text/csv; charset=UTF-8","content":"AA=="},\
            {"filename":"a.txt","content":"AA=="}]}\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "400, validation_error, API key is invalid, ACCOUNT",
    "400, validation_error, Error, REJECTED",
    "401, missing_api_key, Error, ACCOUNT",
    "403, invalid_api_key, Error, ACCOUNT",
    "403, validation_error, The domain is not verified, ACCOUNT",
    "404, not_found, Error, ACCOUNT",
    "405, method_not_allowed, Error, ACCOUNT",
    "409, concurrent_idempotent_requests, Error, KEY_IN_FLIGHT",
    "409, invalid_idempotent_request, Error, KEY_CONFLICT",
    "422, missing_required_field, Error, REJECTED",
    "422, invalid_attachment, API key.exe is not supported, RECIPIENT",
    "422, invalid_from_address, Error, ACCOUNT",
    "422, validation_error, Invalid `reply_to` field, ACCOUNT",
    "422, validation_error, Invalid `to` field, RECIPIENT",
    "429, rate_limit_exceeded, Error, RATE_LIMIT",
    "429, daily_quota_exceeded, Error, QUOTA",
    "429, monthly_quota_exceeded, Error, QUOTA",
    "500, application_error, Error, UNKNOWN"
  })
  void classifiesErrors(int status, String name, String message, FailureKind kind) {
    respond(status, json(Map.of("name", name, "message", message)));

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
    assertThat(failure().describe()).contains(name, message);
  }

  @Test
  void loginCheckAcceptsASendingOnlyKey() {
    respond(401, "{\"name\":\"restricted_api_key\"}");
    assertThat(provider.checkLogin()).isPresent();
    assertThat(onlyRequest().getUrl()).isEqualTo("/domains");

    respond(400, "{\"message\":\"API key is invalid\"}");
    assertThatThrownBy(provider::checkLogin).hasMessageContaining("API key is invalid");
  }

  @Test
  void namesInvalidSettings() {
    assertStartupNames("email.resend.api-key", " ");
    assertStartupNames("email.webhooks.secrets", "whsec_");
    assertStartupNames("email.webhooks.secrets", "re_123");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sent             | "subject":"Lunas ✓"                                   | ACCEPTED   |
          delivered        | "subject":"Paid"                                      | DELIVERED  |
          delivery_delayed | "subject":"Paid"                                      | DELAYED    |
          complained       | "subject":"Paid"                                      | COMPLAINED |
          suppressed       | "subject":"Paid"                                      | BOUNCED    | suppressed
          bounced          | "bounce":{"type":"Transient","subType":"MailboxFull"} | FAILED     | Transient MailboxFull
          bounced          | "bounce":{"type":"Permanent","subType":"General"}     | BOUNCED    | Permanent General
          bounced          | "bounce":{"diagnosticCode":["smtp; 552 5.2.2 Full"]}  | FAILED     | mailbox full
          bounced          | "bounce":{"message":"No such user. Mind reputation."} | BOUNCED    | user unknown
          bounced          | "bounce":{"type":"Permanent","message":"It bounced. Bounces harm your reputation."} | BOUNCED | Permanent
          failed           | "failed":{"reason":"reached_daily_quota"}             | FAILED     | reached_daily_quota
          failed           | "failed":{"reason":"not for budi@example.com"}        | FAILED     |
          """)
  void readsReports(String type, String data, ReportKind kind, String detail) throws Exception {
    String body =
        """
        {"type":"email.%s","created_at":"2026-12-01T10:00:00.000Z",
         "data":{"email_id":"m-1","tags":{"kabar_event_id":"%s"},%s}}"""
            .formatted(type, KEY, data);
    long now = Instant.now().getEpochSecond();
    var headers =
        Map.of(
            "svix-id",
            "r1",
            "svix-timestamp",
            Long.toString(now),
            "svix-signature",
            new Webhook(SECRET).sign("r1", now, body));

    assertReport(read(body, headers), kind, detail);
    assertThatThrownBy(() -> read(body + " ", headers)).isInstanceOf(WebhookNotAuthentic.class);
    assertThatThrownBy(() -> read(body, Map.of())).isInstanceOf(WebhookNotAuthentic.class);
  }

  @Test
  void getsTheTagsThatFitAndAllReplyAddresses() {
    JsonNode request =
        requestFor(
            GivenMime.email(
                "X-Tag: receipt\nX-Metadata-order: 1042\nX-Metadata-to: a@b\nReply-To: a@example.com, b@example.com\n\nHalo"));

    assertThat(request.findValuesAsString("name"))
        .containsExactly("order", "X-Tag", "kabar_event_id");
    assertThat(request.findValuesAsString("value"))
        .containsExactly("1042", "receipt", KEY.toString());
    assertThat(request.path("reply_to")).isEqualTo(tree("['a@example.com', 'b@example.com']"));
    assertThat(request.path("headers").propertyNames()).containsExactly("Message-ID");
    assertThat(warnings).singleElement().asString().contains("metadata").doesNotContain("a@b");
  }
}
