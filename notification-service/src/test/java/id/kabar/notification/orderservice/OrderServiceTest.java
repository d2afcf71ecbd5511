package id.kabar.notification.orderservice;

import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.notFound;
import static com.github.tomakehurst.wiremock.client.WireMock.okForContentType;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.unauthorized;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.content.compose.EmailComposer;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Emails of events that omit their personal fields. */
class OrderServiceTest {

  private static final UUID ORDER = UUID.randomUUID();

  private static final UUID EVENT = UUID.randomUUID();
  private static final GivenContent CONTENT =
      new GivenContent("kinds.refund.copy-to", "books@example.com");

  @TempDir Path folder;
  private final WireMockServer orderService = new WireMockServer(wireMockConfig().dynamicPort());

  @BeforeEach
  void startOrderService() {
    orderService.start();
    orderService.stubFor(any(anyUrl()).willReturn(unauthorized()));
    orderService.stubFor(
        get("/orders/" + ORDER + "/customer?eventId=" + EVENT)
            .withHeader("Authorization", equalTo("Bearer good"))
            .willReturn(
                okJson(
                    """
                {"customerEmail": "ani@example.com", "customerName": "Ani", "reason": "Too small",
                 "items": [{"name": "Sarong", "quantity": 1, "unitAmount": 500}]}
                """)));
  }

  @AfterEach
  void stopOrderService() {
    orderService.stop();
  }

  @Test
  void fetchesThePersonalFields() throws IOException {
    Email email = composer("good").compose(event("receipt", Recipient.WITHHELD)).orElseThrow();

    assertThat(email.to()).isEqualTo("ani@example.com");
    assertThat(email.text()).contains("Dear Ani", "Sarong");
  }

  @Test
  void copyAndResendFetchTheFieldsOfTheOriginalEvent() throws IOException {
    Envelope refund = event("refund", Recipient.WITHHELD);
    EmailComposer composer = composer("good");

    Email copy = composer.compose(CONTENT.kinds.shopCopies(refund).getFirst()).orElseThrow();
    Email resent =
        composer
            .compose(DerivedEvents.resend(refund, UUID.randomUUID(), null, Instant.EPOCH))
            .orElseThrow();

    assertThat(copy.to()).isEqualTo("books@example.com");
    assertThat(resent.text()).contains("Too small");
    assertThat(copy.text()).isEqualTo("Copy of an email to ani@example.com\n\n" + resent.text());
  }

  @Test
  void makesNoRequestForACompleteOrErasedEvent() throws IOException {
    EmailComposer composer = composer("good");

    assertThat(composer.compose(event("receipt", "budi@example.com"))).isPresent();
    assertThat(composer.compose(event("receipt", Recipient.ERASED))).isEmpty();
    orderService.verify(0, anyRequestedFor(anyUrl()));
  }

  @Test
  void secretOfAnExpiredRecipientIsNotRetried() {
    String fields = "{\"customerEmail\":\"expired@kabar.invalid\"}";
    orderService.stubFor(get("/emails/" + EVENT + "/secret").willReturn(okJson(fields)));

    assertThat(orders().secretFields(EVENT)).hasToString(fields);
  }

  @Test
  void failsWithTheCauseIfTheFieldsAreUnavailable() {
    Envelope event = event("receipt", Recipient.WITHHELD);

    assertThatThrownBy(() -> composer("bad").compose(event))
        .isInstanceOf(OrderLookupFailed.class)
        .hasMessageContaining("HTTP 401");
  }

  @Test
  void urlIsRequired() {
    assertThatThrownBy(() -> GivenClient.with(Map.of()))
        .rootCause()
        .hasMessageContainingAll("NOTIFICATION_ORDERS_URL", "required");
  }

  @Test
  void misplacedApiKeyIsReportedWithoutQuotingIt() {
    Envelope event = event("receipt", Recipient.WITHHELD);
    var keyAsPath =
        Map.of("orders.url", orderService.baseUrl(), "orders.token-file", "kabar_secret");

    assertThatThrownBy(() -> composer("kabar_secret\nkabar_second").compose(event))
        .hasMessageContaining("must contain one API key or token")
        .hasMessageNotContaining("kabar_secret");
    assertThatThrownBy(() -> composer(keyAsPath).compose(event))
        .hasMessageContaining("path of a readable file")
        .hasMessageNotContaining("kabar_secret");
  }

  @Test
  void fetchesThePersonalFieldsOfAStandaloneEmail() {
    GivenRequestedEmail email = GivenRequestedEmail.standalone("SKU-7");
    String fields = "{\"customerEmail\":\"gudang@example.com\"}";
    orderService.stubFor(get(anyUrl()).willReturn(okJson("{}").withStatus(404)));
    orderService.stubFor(
        get("/emails/" + email.id + "/customer?eventId=" + EVENT).willReturn(okJson(fields)));

    assertThat(orders().personalFields(withEventId(email.envelope()))).hasToString(fields);
    assertThatThrownBy(
            () ->
                orders()
                    .personalFields(withEventId(GivenRequestedEmail.standalone("lost").envelope())))
        .hasMessageContaining("the shop must report it again");
  }

  @Test
  void keepsDecimalsAsWritten() {
    String fields = "{\"data\":{\"total\":15000000.00}}";
    orderService.stubFor(get(anyUrl()).willReturn(okJson(fields)));

    assertThat(orders().personalFields(withEventId(event("receipt", Recipient.WITHHELD))))
        .hasToString(fields);
  }

  @ParameterizedTest
  @CsvSource({
    "application/json, '', is empty",
    "text/html, <p>private</p>, is not JSON",
    "application/json, private, contains invalid JSON",
    "application/json, '[\"private\"]', has unexpected content"
  })
  void describesAnUnreadableResponseWithoutQuotingIt(String type, String body, String cause) {
    orderService.stubFor(get(anyUrl()).willReturn(okForContentType(type, body)));

    assertThatThrownBy(() -> orders().order(ORDER))
        .hasMessageContaining(cause)
        .hasMessageNotContaining("private");
  }

  @Test
  void failedListKeepsTheStatusOfTheResponse() {
    orderService.stubFor(
        get(anyUrl()).willReturn(okForContentType("application/json", "{}").withStatus(503)));

    assertThatThrownBy(orders()::shopOutbox).cause().hasFieldOrPropertyWithValue("status", 503);
  }

  @Test
  void notFoundIsTemporaryForAListAndPermanentForOneOrder() {
    orderService.stubFor(
        get(anyUrl()).willReturn(notFound().withHeader("Content-Type", "application/json")));

    OrderService orders = orders();
    List<ThrowingCallable> lists =
        List.of(
            orders::shopOutbox,
            () -> orders.rejectedReports(null),
            () -> orders.rejectedReports("1042"),
            () -> orders.ordersByNumber("1042"),
            () -> orders.ordersOf("ani@example.com"),
            () -> orders.emailsByKey("1042"));

    assertThat(lists)
        .allSatisfy(
            list ->
                assertThatThrownBy(list)
                    .hasMessageContainingAll("HTTP 404", "notification.orders.url")
                    .hasFieldOrPropertyWithValue("permanent", false));
    assertThatThrownBy(() -> orders.order(ORDER)).hasFieldOrPropertyWithValue("permanent", true);
    assertThat(orders.email(EVENT)).isEmpty();
  }

  private OrderService orders() {
    return new OrderService(GivenClient.with(Map.of("orders.url", orderService.baseUrl())));
  }

  private EmailComposer composer(String token) throws IOException {
    Path file = Files.write(folder.resolve("token"), List.of(token));
    return composer(
        Map.of("orders.url", orderService.baseUrl(), "orders.token-file", file.toString()));
  }

  private static EmailComposer composer(Map<String, String> settings) {
    return CONTENT.composer(new OrderService(GivenClient.with(settings)));
  }

  private static Envelope event(String kind, String address) {
    return CONTENT.event(
        kind,
        "{'eventId': '%s', 'orderId': '%s', 'customerEmail': '%s', 'totalAmount': 500}"
            .formatted(EVENT, ORDER, address));
  }

  private static ParsedEvent withEventId(Envelope email) {
    return ParsedEvent.of(new Envelope(EVENT, email.orderId(), email.type(), email.data()));
  }
}
