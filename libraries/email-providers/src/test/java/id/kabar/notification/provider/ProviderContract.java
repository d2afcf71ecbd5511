package id.kabar.notification.provider;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import com.sun.management.ThreadMXBean;
import id.kabar.localstack.servers.Ports;
import id.kabar.testservers.ProviderContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What every HTTP provider must do. Each provider's test extends this with its own protocol. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ProviderContract {

  protected static final UUID KEY = UUID.fromString("0199aaaa-1111-7222-8333-444455556666");
  protected static final Email EMAIL =
      new Email(
          "\"Café Müller, Inc.\" <shop@toko.example>",
          "budi@example.com",
          "Lunas ✓",
          "Terima kasih, Saša",
          "<p>12,50 €</p>",
          "help@toko.example",
          Map.of("Auto-Submitted", "auto-generated"));

  protected static final Attachment INVOICE =
      GivenAttachments.random("invoice.pdf", "application/pdf", 100);
  protected static final Email WITH_INVOICE = EMAIL.withAttachments(List.of(INVOICE));

  protected final WireMockServer server =
      new WireMockServer(
          wireMockConfig()
              .bindAddress("127.0.0.1")
              .dynamicPort()
              .dynamicHttpsPort()
              .http2PlainDisabled(true));
  protected ConfigurableApplicationContext context;
  protected EmailProvider provider;

  /** Those of the latest {@link #requestFor}. */
  protected List<String> warnings = List.of();

  /** The value of {@code email.provider}. */
  protected abstract String name();

  /** Working settings, as {@code name=value}. */
  protected abstract List<String> settings();

  /** The provider's response to an accepted email whose message id is {@code m-1}. */
  protected abstract ResponseDefinitionBuilder accepted();

  /** The attachments as the provider reads them from a request. */
  protected abstract List<Attachment> attachmentsOf(LoggedRequest request);

  /** The content ids of the inline attachments, as the provider reads them from a request. */
  protected abstract List<String> contentIdsOf(LoggedRequest request);

  /** A pattern for the content ids within the provider's documented limits. */
  protected String allowedContentIds() {
    return ".+";
  }

  @BeforeAll
  void start() {
    server.start();
    context = contextAt(url());
    provider = providerOf(context);
  }

  @BeforeEach
  void acceptEmails() {
    respond(accepted());
  }

  @AfterAll
  void stop() {
    server.stop();
    context.close();
  }

  @Test
  void sendsTheWholeEmailAndTheEventIdInOneRequest() {
    assertThat(provider.send(KEY, EMAIL)).isEqualTo("m-1");

    LoggedRequest request = onlyRequest();
    String body = new String(request.getBody(), UTF_8);
    assertThat(body)
        .contains(
            "shop@toko.example",
            EMAIL.to(),
            EMAIL.subject(),
            EMAIL.text(),
            EMAIL.html(),
            EMAIL.replyTo(),
            "Auto-Submitted");
    if (provider.supportsIdempotencyKeys()) {
      assertThat(request.getHeader("Idempotency-Key")).isEqualTo(KEY.toString());
    } else {
      assertThat(body).contains("kabar_event_id", KEY.toString());
    }
  }

  @Test
  void sendsAttachmentsIntact() {
    assertThat(provider.supportsAttachments()).isTrue();

    LoggedRequest request = post(EMAIL.withAttachments(GivenAttachments.DIFFICULT));

    GivenAttachments.assertSame(attachmentsOf(request), GivenAttachments.DIFFICULT);
    assertThat(request.getBodyAsString()).doesNotContain("\nBcc:", "\\nBcc:");
    if (provider.supportsIdempotencyKeys()) {
      assertThat(post(EMAIL.withAttachments(GivenAttachments.DIFFICULT)).getBody())
          .isEqualTo(request.getBody());
    }
  }

  @Test
  void sendsAShopsMessageAsWritten() {
    for (Email email : List.of(GivenMessages.JAPANESE, GivenMessages.LARGE)) {
      assertThat(valuesOf(post(email)))
          .contains(email.subject(), email.text(), email.html())
          .containsAll(email.headers().values());
    }
  }

  @Test
  void sendsALogoInlineBesideAnInvoice() {
    assertThat(provider.supportsInlineAttachments()).isTrue();

    LoggedRequest request = post(GivenMessages.WITH_LOGO);

    assertThat(contentIdsOf(request)).containsExactly(GivenMessages.LOGO.contentId());
    assertThat(valuesOf(request)).contains(GivenMessages.WITH_LOGO.html());
    assertThat(attachmentsOf(request).getLast().content()).isEqualTo(INVOICE.content());
  }

  @Test
  void showsAnImageWhoseContentIdIsBeyondTheProvidersLimits() {
    for (String id : List.of("a".repeat(79), "a".repeat(128), "a;b", "a,b", "images/a.png")) {
      Email email = GivenMessages.withBodies("text", "<img src=\"cid:" + id + "\">");

      LoggedRequest request = post(email.withAttachments(List.of(GivenMessages.logo(id))));

      String sent = contentIdsOf(request).getFirst();
      assertThat(sent).matches(allowedContentIds());
      assertThat(sent.equals(id)).isEqualTo(id.matches(allowedContentIds()));
      assertThat(valuesOf(request)).contains("<img src=\"cid:" + sent + "\">");
    }
  }

  /** The decoded fields of a form, or all strings of a JSON body. */
  private static List<String> valuesOf(LoggedRequest request) {
    return request.isMultipart()
        ? request.getParts().stream().map(part -> part.getBody().asString()).toList()
        : stringsOf(JsonMapper.shared().readTree(request.getBody())).toList();
  }

  private static Stream<String> stringsOf(JsonNode node) {
    return node.isString()
        ? Stream.of(node.asString())
        : node.valueStream().flatMap(ProviderContract::stringsOf);
  }

  protected static List<String> fieldsNamed(String name, LoggedRequest request) {
    return JsonMapper.shared().readTree(request.getBody()).findValuesAsString(name);
  }

  @Test
  @Tag("slow")
  void sendsALargeAttachmentWithoutNeedlessCopies() {
    int size = 5 * 1024 * 1024;
    Email email =
        EMAIL.withAttachments(List.of(GivenAttachments.random("a.pdf", "application/pdf", size)));
    GivenAttachments.assertSame(attachmentsOf(post(email)), email.attachments());
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    provider.send(KEY, email);

    long signedCopy = name().equals("ses") ? size * 4L / 3 : 0;
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(size + signedCopy);
  }

  @Test
  void rejectionOfTheSizeConcernsOnlyThisEmail() {
    server.stubFor(WireMock.post(anyUrl()).willReturn(aResponse().withStatus(413)));

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> provider.send(KEY, WITH_INVOICE));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.RECIPIENT);
    assertThat(notSent).hasMessageContaining("too large");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "accepted",
        "{\"id\":",
        "{}",
        "[]",
        "null",
        "{\"id\":\" \"}",
        "{\"id\":{}}",
        "{\"id\":\"a\\u0000\"}",
        "\"x\""
      })
  void acceptsAComplete2xxWithoutMessageId(String body) {
    respond(200, body);

    assertThat(provider.send(KEY, EMAIL)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "307, ACCOUNT",
    "400, REJECTED",
    "401, ACCOUNT",
    "403, ACCOUNT",
    "404, ACCOUNT",
    "429, RATE_LIMIT",
    "500, UNKNOWN",
    "502, UNKNOWN",
    "503, UNAVAILABLE",
    "504, UNKNOWN"
  })
  void reportsAnErrorPageWithoutRepeatingTheRequest(int status, FailureKind kind) {
    respond(
        aResponse()
            .withStatus(status)
            .withHeader("Location", url() + "/moved")
            .withBody("<p>Error for budi@example.com</p>"));

    FailureReport failure = failure();

    assertThat(FailureClassifier.classify(failure)).isEqualTo(kind);
    assertThat(failure.masked()).contains("HTTP " + status, "Error for").doesNotContain("budi");
    assertThat(failure.settings()).contains(name());
    onlyRequest();
  }

  @ParameterizedTest
  @EnumSource(Fault.class)
  void reportsALostResponseAsUnknownWithoutRepeatingTheRequest(Fault fault) {
    respond(aResponse().withFault(fault));

    assertThat(FailureClassifier.classify(failure())).isEqualTo(FailureKind.UNKNOWN);
    onlyRequest();
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 425, 429, 503})
  void reportsTheRequestedPause(int status) {
    respond(aResponse().withStatus(status).withHeader("Retry-After", "7"));

    assertThat(failure().retryAfter()).hasSeconds(7);
    assertThat(FailureClassifier.classify(failure())).isEqualTo(FailureKind.RATE_LIMIT);
  }

  @Test
  void doesNotBeginTheHandoverWithoutAConnection() {
    AtomicBoolean begun = new AtomicBoolean();
    try (var unreachable = contextAt("http://127.0.0.1:" + Ports.free())) {
      var notSent =
          catchThrowableOfType(
              EmailNotSent.class,
              () -> providerOf(unreachable).send(KEY, EMAIL, () -> begun.set(true)));

      assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.UNAVAILABLE);
      assertThat(begun).isFalse();
    }
  }

  @Test
  void sendsNothingIfTheHandoverIsDenied() throws IOException {
    var denied = new HandoverDenied("The claim was lost", null);
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var other = contextAt("http://127.0.0.1:" + listener.getLocalPort())) {
      assertThatThrownBy(
              () ->
                  providerOf(other)
                      .send(
                          KEY,
                          EMAIL,
                          () -> {
                            throw denied;
                          }))
          .isSameAs(denied);

      var received = new ByteArrayOutputStream();
      try (Socket connection = listener.accept()) {
        connection.getInputStream().transferTo(received);
      } catch (SocketException e) {
        assertThat(e).hasMessageContaining("reset");
      }
      assertThat(received.toString(UTF_8)).doesNotContain(EMAIL.to());
    }
  }

  @Test
  void allowsMoreTimeByDefaultWithoutIdempotencyKeys() {
    try (var defaults = contextAt(url(), "email.timeout=")) {
      assertThat(providerOf(defaults).maxCallTime().orElse(null))
          .isEqualTo(provider.supportsIdempotencyKeys() ? null : Duration.ofSeconds(10));
    }
    assertThat(provider.maxCallTime()).isIn(Optional.empty(), Optional.of(Duration.ofSeconds(60)));
  }

  protected String url() {
    return "http://127.0.0.1:" + server.port();
  }

  protected ConfigurableApplicationContext contextAt(String url, String... overrides) {
    return ProviderContext.start(
        url, Stream.concat(settings().stream(), Stream.of(overrides)).toArray(String[]::new));
  }

  protected EmailProvider providerOf(ConfigurableApplicationContext beans) {
    return beans.getBean(name(), EmailProvider.class);
  }

  protected void assertStartupNames(String setting, String value) {
    assertThatThrownBy(
            () -> {
              try (var broken = contextAt(url(), setting + "=" + value)) {
                providerOf(broken);
              }
            })
        .rootCause()
        .hasMessageContaining(setting);
  }

  protected void respond(int status, String body) {
    respond(aResponse().withStatus(status).withBody(body));
  }

  protected void respond(ResponseDefinitionBuilder response) {
    server.resetAll();
    server.stubFor(any(anyUrl()).willReturn(response));
  }

  protected FailureReport failure() {
    return catchThrowableOfType(EmailNotSent.class, () -> provider.send(KEY, EMAIL)).report();
  }

  /** Asserts that exactly one request was made since the last call, and returns it. */
  protected LoggedRequest onlyRequest() {
    List<LoggedRequest> requests = server.findAll(anyRequestedFor(anyUrl()));
    assertThat(requests).hasSize(1);
    server.resetRequests();
    return requests.getFirst();
  }

  /** Sends an email, and returns the one POST request that this made. */
  protected LoggedRequest post(Email email) {
    server.resetRequests();
    assertThat(provider.send(KEY, email)).isEqualTo("m-1");
    List<LoggedRequest> requests = server.findAll(WireMock.postRequestedFor(anyUrl()));
    assertThat(requests).hasSize(1);
    return requests.getFirst();
  }

  /** Reads attachments from the JSON array at a pointer, given the names of their fields. */
  protected static List<Attachment> attachmentsAt(
      LoggedRequest request, String pointer, String name, String type, String content) {
    return JsonMapper.shared()
        .readTree(request.getBody())
        .at(pointer)
        .valueStream()
        .map(
            file ->
                new Attachment(
                    file.required(name).asString(),
                    file.path(type).asString(""),
                    Base64.getDecoder().decode(file.required(content).asString())))
        .toList();
  }

  protected static Stream<Email> emailsForVendorLibraries() {
    return Stream.of(
        EMAIL,
        WITH_INVOICE,
        EMAIL.withConfidential(true),
        GivenMessages.JAPANESE,
        GivenMessages.JAPANESE.withAttachments(GivenMessages.WITH_LOGO.attachments()));
  }

  /** Compares the provider's request with the one that the vendor's library has just made. */
  protected void assertSameRequestAsTheVendorLibrary(Email email, String... headers) {
    LoggedRequest theirs = onlyRequest();
    provider.send(KEY, email);
    LoggedRequest ours = onlyRequest();

    assertThat(ours.getUrl()).isEqualTo(theirs.getUrl().replaceFirst("/$", ""));
    assertThat(JsonMapper.shared().readTree(ours.getBody()))
        .isEqualTo(JsonMapper.shared().readTree(theirs.getBody()));
    for (String header : headers) {
      assertThat(ours.getHeader(header)).isNotNull().isEqualTo(theirs.getHeader(header));
    }
  }

  /** Sends a MIME message in the form that this provider gets. */
  protected JsonNode requestFor(RawEmail email) {
    var collected = new RenderWarnings();
    collected.during(
        () ->
            provider instanceof RawEmailProvider raw
                ? raw.sendRaw(KEY, email, Handover.NONE)
                : provider.send(KEY, converted(email)));
    warnings = collected.list();
    return JsonMapper.shared().readTree(onlyRequest().getBody());
  }

  protected Email converted(RawEmail email) {
    return GivenMime.CONVERTER.convert(email, provider::hasFieldFor);
  }

  /** The text has single quotes, and KEY for the event id. */
  protected static JsonNode tree(String json) {
    return JsonMapper.shared().readTree(json.replace('\'', '"').replace("KEY", KEY.toString()));
  }

  protected static String json(Object value) {
    return JsonMapper.shared().writeValueAsString(value);
  }

  /** Passes a webhook request to this provider's reader. */
  protected List<DeliveryReport> read(String body, Map<String, String> headers) {
    HttpHeaders all = new HttpHeaders();
    all.setAll(headers);
    return context.getBeanProvider(ReportReader.class).stream()
        .filter(reader -> reader.provider().equals(name()) && reader.isEnabled())
        .findFirst()
        .orElseThrow()
        .read(new WebhookRequest(all, body.getBytes(UTF_8)));
  }

  /** Asserts that there is one report, about message m-1 of {@link #KEY} at 10:00 on 1 December. */
  protected static void assertReport(List<DeliveryReport> reports, ReportKind kind, String detail) {
    assertThat(reports)
        .singleElement()
        .usingRecursiveComparison()
        .ignoringFields("id", "detail")
        .isEqualTo(
            new DeliveryReport("any", kind, Instant.parse("2026-12-01T10:00:00Z"), "m-1", KEY, ""));
    assertThat(reports.getFirst().detail()).isEqualTo(Objects.toString(detail, ""));
  }
}
