package id.kabar.notification.orderservice.attachment;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.http.Fault;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.GivenClient;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.attachment.Download.Complete;
import id.kabar.notification.orderservice.attachment.Download.CustomerErased;
import id.kabar.notification.orderservice.attachment.Download.Impossible;
import id.kabar.notification.orderservice.attachment.Download.Unavailable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DownloadsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A smaller message would get a timeout that a busy machine can exceed. */
  private static final long BYTES = Downloads.MAX_SMALL_BYTES + 1;

  @AutoClose("stop")
  private static final WireMockServer SERVER = started();

  private static final OrderServiceClient CLIENT =
      GivenClient.with(Map.of("orders.url", SERVER.baseUrl()));

  private final GivenFiles files = new GivenFiles(SERVER);
  private final UUID event = UUID.randomUUID();
  private Instant now = Instant.EPOCH;
  private final Downloads downloads = new Downloads(CLIENT, GivenClient.orders(CLIENT), () -> now);

  @Test
  void returnsAllFiles() {
    files.stored(event, 2);

    assertThat(((Complete) download(2)).files())
        .hasSize(2)
        .allSatisfy(
            file -> {
              assertThat(file.name()).isEqualTo("Счёт.pdf");
              assertThat(file.contentType()).isEqualTo("application/pdf");
              assertThat(file.content()).asString(UTF_8).isEqualTo("abc");
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"copyOf", "resendOf"})
  void copyAndResendUseTheFilesOfTheOriginal(String field) {
    byte[] data = ("{\"attachmentCount\":2,\"" + field + "\":\"" + event + "\"}").getBytes(UTF_8);

    assertThat(
            RequestAttachments.of(
                ParsedEvent.of(new Envelope(UUID.randomUUID(), event, "any", data))))
        .isEqualTo(new RequestAttachments(event, 2));
  }

  @Test
  void rejectsAnotherNumberOfFiles() {
    files.stored(event, 1);

    assertThat(((Impossible) download(2)).detail()).contains("differ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ab", "abd"})
  void rejectsOtherContent(String content) {
    files.stored(event, 2);
    files.content(event, 1, ok(content));

    assertThat(((Impossible) download(2)).detail()).contains("differ");
  }

  @Test
  void distinguishesExpiredErasedAndLostFiles() {
    files.gone(event, "attachment-expired");
    assertThat(((Impossible) download(1)).detail()).contains("orders.attachments.retention");

    files.gone(event, "customer-erased");
    assertThat(download(1)).isInstanceOf(CustomerErased.class);

    files.stored(event, 0);
    assertThat(((Download.Lost) download(1)).detail()).contains("must repeat its request");
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 404, 410, 503})
  void anyOtherStatusDelaysOnlyThisEmail(int status) {
    files.listing(event, okJson("{}").withStatus(status));
    assertThat(((Unavailable) download(1)).detail()).contains("HTTP " + status);

    files.stored(event, 1);
    assertThat(download(1)).isInstanceOf(Complete.class);
  }

  @Test
  void pausesAfterARequestWithoutAResponse() {
    files.stored(event, 1);
    files.content(event, 0, aResponse().withFault(Fault.EMPTY_RESPONSE));
    assertThat(download(1)).isInstanceOf(Unavailable.class);

    files.stored(event, 1);
    assertThat(download(1)).isInstanceOf(Unavailable.class);

    now = now.plusSeconds(5);
    assertThat(download(1)).isInstanceOf(Complete.class);
  }

  @Test
  void distinguishesAnErasedExpiredLostAndUnavailableMessage() {
    files.message(event, GivenFiles.problem("customer-erased"));
    assertThat(downloads.message(event, new Content.Fields(BYTES))).isEmpty();

    files.message(event, GivenFiles.problem("attachment-expired"));
    assertThatThrownBy(() -> downloads.message(event, new Content.Fields(BYTES)))
        .isInstanceOf(UnreadableRecord.class);

    files.message(event, okJson("{}").withStatus(404));
    files.mime(event, okJson("{}").withStatus(404));
    SERVER.stubFor(get("/emails/" + event).willReturn(okJson("{}").withStatus(404)));
    assertThat(failureOfMessage().isPermanent()).isTrue();

    SERVER.stubFor(get("/emails/" + event).willReturn(okJson("{}")));
    assertThat(failureOfMessage())
        .hasMessageContaining("has the email")
        .matches(e -> !e.isPermanent());
  }

  @Test
  void messageIsNotRequestedForAWhileAfterARequestWithoutAResponse() {
    files.message(event, aResponse().withFault(Fault.EMPTY_RESPONSE));
    assertThat(failureOfMessage().isPermanent()).isFalse();

    files.message(event, okJson("{\"subject\": \"a\"}"));
    assertThat(failureOfMessage().isPermanent()).isFalse();

    now = now.plusSeconds(5);
    assertThat(
            ((Message.Fields) downloads.message(event, new Content.Fields(BYTES)).orElseThrow())
                .subject())
        .isEqualTo("a");
  }

  @Test
  void takesNoOtherResponseForAMimeMessage() {
    files.mime(event, okJson("{\"status\": \"maintenance\"}"));

    assertThatThrownBy(() -> downloads.message(event, new Content.Mime(BYTES, null)))
        .isInstanceOf(OrderLookupFailed.class)
        .hasMessageContaining("is not message/rfc822");
  }

  @Test
  void findsAMessageThatWasRepeatedInTheOtherFormAfterARestore() {
    files.message(event, okJson("{}").withStatus(404));
    files.mime(event, "Subject: a\r\n\r\n");

    assertThat(
            ((Message.Mime) downloads.message(event, new Content.Fields(BYTES)).orElseThrow())
                .email()
                .text("Subject"))
        .isEqualTo("a");
  }

  @Test
  void malformedMessageIsNotQuoted() {
    files.message(event, okJson("{\"subject\": \"a\", \"text\": z0ne"));

    assertThat(failureOfMessage()).hasNoCause().message().doesNotContain("z0ne");
  }

  @Test
  void sharedDownloadHasMessagesInBothFormsButNoMalformedOne() {
    List<ParsedEvent> events = Stream.generate(SharedDownloadTest::message).limit(3).toList();
    List<UUID> ids = events.stream().map(ParsedEvent::original).toList();
    String body =
        "%s message/rfc822 14\nSubject: a\r\n\r\n%s application/json 15\n{\"subject\":\"b\"}%s application/json 4\nz0ne"
            .formatted(ids.toArray());
    SERVER.stubFor(
        get(urlPathEqualTo("/events/messages"))
            .withQueryParam("ids", WireMock.equalTo("%s,%s,%s".formatted(ids.toArray())))
            .willReturn(ok(body).withHeader("Content-Type", "application/vnd.kabar.messages")));
    SharedDownload shared = SharedDownload.of(events).getFirst();

    assertThat(downloads.sharedMessage(ids.get(0), new Content.Mime(9, null), shared))
        .map(it -> ((Message.Mime) it).email().text("Subject"))
        .contains("a");
    assertThat(downloads.sharedMessage(ids.get(1), new Content.Fields(9), shared))
        .map(it -> ((Message.Fields) it).subject())
        .contains("b");
    assertThat(downloads.sharedMessage(ids.get(2), new Content.Fields(9), shared)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 403, 404, 503, 0})
  void failedSharedDownloadLeavesTheSingleRouteUsable(int status) {
    SERVER.stubFor(
        get(urlPathEqualTo("/events/messages"))
            .willReturn(
                status == 0
                    ? aResponse().withFault(Fault.EMPTY_RESPONSE)
                    : ok("a proxy's page").withStatus(status)));
    ParsedEvent first = SharedDownloadTest.message();
    SharedDownload shared =
        SharedDownload.of(List.of(first, SharedDownloadTest.message())).getFirst();
    files.message(first.original(), okJson("{\"subject\": \"a\"}"));
    Optional<String> failureBefore = CLIENT.failure();

    assertThat(downloads.sharedMessage(first.original(), new Content.Fields(9), shared)).isEmpty();

    assertThat(CLIENT.failure()).isEqualTo(failureBefore);
    assertThat(downloads.message(first.original(), new Content.Fields(BYTES))).isPresent();
  }

  private OrderLookupFailed failureOfMessage() {
    return catchThrowableOfType(
        OrderLookupFailed.class, () -> downloads.message(event, new Content.Fields(BYTES)));
  }

  private Download download(int count) {
    return downloads.download(new RequestAttachments(event, count), TIMEOUT);
  }

  private static WireMockServer started() {
    var server = new WireMockServer(wireMockConfig().dynamicPort());
    server.start();
    return server;
  }
}
