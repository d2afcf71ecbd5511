package id.kabar.notification.provider.http;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.options;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Deadline;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.settings.EmailSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;

class HttpProviderTest extends ProviderContract {

  @Override
  protected String name() {
    return "http";
  }

  @Override
  protected List<String> settings() {
    return List.of("email.http.idempotent-url=${email.url}");
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    return attachmentsAt(request, "/attachments", "name", "contentType", "content");
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return fieldsNamed("contentId", request);
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return okJson("{\"id\":\"m-1\"}").withStatus(202).withHeader("Accept-Attachments", "true");
  }

  @Test
  void postsTheReleasedJson() {
    provider.send(
        KEY, new Email("no-reply@kabar.id", "budi@example.com", "Paid", "text", "<p>html</p>"));

    LoggedRequest request = onlyRequest();
    assertThat(request.getUrl()).isEqualTo("/v1/messages");
    assertThat(request.getHeader("Content-Type")).startsWith("application/json");
    assertThat(request.getBodyAsString())
        .isEqualTo(
            """
            {"from":"no-reply@kabar.id","to":"budi@example.com","subject":"Paid",\
            "text":"text","html":"<p>html</p>"}\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "200, RECIPIENT",
    "403, RECIPIENT",
    "404, RECIPIENT",
    "500, RECIPIENT",
    "501, RECIPIENT",
    "401, ACCOUNT",
    "429, RATE_LIMIT",
    "502, UNAVAILABLE"
  })
  void postsNoAttachmentsToAnEndpointThatDoesNotDeclareThem(int status, FailureKind kind) {
    server.stubFor(options(anyUrl()).atPriority(1).willReturn(aResponse().withStatus(status)));

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> provider.send(KEY, WITH_INVOICE));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(kind);
    assertThat(notSent).hasMessageContaining("HTTP " + status);
    assertThat(server.findAll(postRequestedFor(anyUrl()))).isEmpty();
  }

  @Test
  void marksOnlyAConfidentialEmail() {
    assertThat(post(EMAIL.withConfidential(true)).getHeader("Kabar-Confidential"))
        .isEqualTo("true");
    assertThat(post(EMAIL).containsHeader("Kabar-Confidential")).isFalse();
  }

  @Test
  void usesTheConfiguredPathAndCredentials() {
    var settings = new HttpSettings("send", "X-Api-Key", "secret\n", null);
    EmailSettings email =
        new Binder(
                new MapConfigurationPropertySource(
                    Map.of("email.url", url() + "/", "email.from", EMAIL.from())))
            .bindOrCreate("email", EmailSettings.class);

    new HttpProvider(context.getBean(HttpApi.class), email, settings).send(KEY, EMAIL);

    LoggedRequest request = onlyRequest();
    assertThat(request.getUrl()).isEqualTo("/send");
    assertThat(request.getHeader("X-Api-Key")).isEqualTo("secret");
    assertThat(settings.toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "email.http.idempotent-url=, false, PT10S",
    "email.http.idempotent-url=http://email-stub:8089, false, PT10S",
    "email.http.idempotent-url=http://127.0.0.1:1/other, false, PT10S",
    "email.http.idempotent-url=http://127.0.0.1:1, true,",
    "email.http.idempotent-url=http://127.0.0.1:1/, true,"
  })
  void assumesIdempotencyKeysOnlyAtTheUrlThatIsSaidToHaveThem(
      String setting, boolean keys, Duration ownTimeout) {
    try (var configured = contextAt("http://127.0.0.1:1", "email.timeout=", setting)) {
      assertThat(providerOf(configured).supportsIdempotencyKeys()).isEqualTo(keys);
      assertThat(providerOf(configured).maxCallTime().orElse(null)).isEqualTo(ownTimeout);
    }
  }

  @Test
  void rejectsAUrlWithoutScheme() {
    assertStartupNames("email.url", "localhost:" + server.port());
  }

  @ParameterizedTest
  @CsvSource({
    "301, ACCOUNT",
    "405, ACCOUNT",
    "408, UNAVAILABLE",
    "409, KEY_IN_FLIGHT",
    "410, REJECTED",
    "413, RECIPIENT",
    "422, REJECTED",
    "425, UNAVAILABLE",
    "451, REJECTED",
    "599, UNKNOWN"
  })
  void reportsAStatusWithoutBody(int status, FailureKind kind) {
    respond(status, "");

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
  }

  @Test
  void acceptsANumericId() {
    respond(200, "{\"id\":7}");

    assertThat(provider.send(KEY, EMAIL)).isEqualTo("7");
  }

  @Test
  void acceptsAnOversized2xxWithoutKeepingIt() {
    respond(202, "{\"id\":\"" + "x".repeat(5_000_000) + "\"}");

    assertThat(provider.send(KEY, EMAIL)).isEmpty();
  }

  @Test
  @Tag("slow")
  void keepsTheErrorStatusIfItsBodyIsTooSlow() {
    respond(
        aResponse()
            .withStatus(422)
            .withBody("no".repeat(999))
            .withChunkedDribbleDelay(999, 50_000));

    assertThat(failureAtDeadline(provider, Duration.ofSeconds(5)).status()).isEqualTo(422);
  }

  @Test
  void endsASlowResponseAtTheDeadline() throws IOException {
    // Not the shared server, which could record the abandoned request during the next test.
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var other = contextAt("http://127.0.0.1:" + silent.getLocalPort())) {
      assertThat(failureAtDeadline(providerOf(other), Duration.ofMillis(300)).text())
          .contains("within 300 ms");
    }
  }

  @Test
  @Tag("slow")
  void reportsASlow2xxBodyAsUnknown() {
    respond(ok(" ".repeat(999)).withChunkedDribbleDelay(999, 50_000));

    assertThat(FailureClassifier.classify(failureAtDeadline(provider, Duration.ofSeconds(3))))
        .isEqualTo(FailureKind.UNKNOWN);
  }

  @Test
  void reportsAnUntrustedCertificateAsASettingsError() {
    try (var tls = contextAt("https://127.0.0.1:" + server.httpsPort())) {
      var notSent =
          catchThrowableOfType(EmailNotSent.class, () -> providerOf(tls).send(KEY, EMAIL));

      assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.ACCOUNT);
      assertThat(notSent).hasMessageContaining("certific");
    }
  }

  private static FailureReport failureAtDeadline(EmailProvider provider, Duration limit) {
    return catchThrowableOfType(
            EmailNotSent.class, () -> Deadline.within(limit, () -> provider.send(KEY, EMAIL)))
        .report();
  }

  @Test
  void getsTagsAndFurtherReplyAddressesAsHeaders() {
    String headers =
        "X-Tag: receipt\nReply-To: a@example.com, b@example.com\n" + "X-A: 1\n".repeat(50);

    JsonNode request = requestFor(GivenMime.email(headers + "\nHalo"));

    assertThat(request.propertyNames())
        .containsExactly("from", "to", "subject", "text", "html", "replyTo", "headers");
    assertThat(request.path("replyTo").asString()).isEqualTo("a@example.com");
    assertThat(request.at("/headers/X-Tag").asString()).isEqualTo("receipt");
    assertThat(request.at("/headers/X-Original-Reply-To").asString(""))
        .isEqualTo("a@example.com, b@example.com");
  }
}
