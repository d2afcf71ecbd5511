package id.kabar.orders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import id.kabar.orders.Shop.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;

/** What single fields refuse is the business of {@link PlaceOrderTest} and its like. */
@WholeService
class BadInputIT {

  private static final String[] JSON = {"Content-Type", "application/json"};

  @Autowired Shop shop;
  @Autowired ServletWebServerApplicationContext context;
  private long ordersBefore;

  @BeforeEach
  void countOrders() {
    ordersBefore = orders();
  }

  static Stream<Arguments> documents() {
    String order = "{'customerEmail': 'a@b.co', 'totalAmount': 1, ";
    return Stream.of(
        arguments("{}", "customerEmail totalAmount"),
        arguments("{'customerEmail': 'Erased@kabar.invalid', 'totalAmount': 1}", "customerEmail"),
        arguments("{'customerEmail': '\u201ca\u201d@b.co', 'totalAmount': 1}", "customerEmail"),
        arguments(
            "{'customerEmail': 1, 'totalAmount': 1.5, 'currency': 'rupiah', 'x': 1, 'y': null}",
            "customerEmail totalAmount currency x y"),
        arguments(order + "'totalamount': 2}", "totalamount"),
        arguments(order + "'\\u0000': 2}", "?"),
        arguments(order + "'" + "n".repeat(1000) + "': 2}", "n".repeat(64)),
        arguments(
            order.replace("1,", "9".repeat(60_000) + ",") + "'currency': 'IDR'}", "totalAmount"),
        arguments(
            order.replace("'a@b.co'", "[".repeat(30_000) + "]".repeat(30_000))
                + "'currency': 'IDR'}",
            "customerEmail"),
        arguments(order + "'x': " + "{'a':".repeat(10_000) + "1" + "}".repeat(10_001), "x"));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void everyFieldAtFaultIsNamed(String document, String fields) {
    Response answer = shop.post("/orders", document.replace('\'', '"'));

    assertRefused(answer, 400, "invalid-request");
    assertThat(answer.fieldsAtFault()).containsExactly(fields.split(" ", -1));
    assertThat(answer.text("errors/0/message")).isNotBlank();
  }

  static Stream<Arguments> brokenDocuments() {
    return Stream.of(
        arguments("{", List.of()),
        arguments("customerEmail=a@b.co", List.of()),
        arguments(Shop.ORDER + Shop.ORDER, List.of()),
        arguments("{'customerEmail': 'a@b.co', 'totalAmount': 01}", List.of("totalAmount")),
        arguments("{'customerEmail': 'a@b.co', 'totalAmount': NaN}", List.of("totalAmount")),
        arguments("{'customerEmail': 'a@b.co", List.of("customerEmail")),
        arguments("{'totalAmount': 1, 'totalAmount': 2}", List.of("totalAmount")),
        arguments("{'customerEmail': " + "[".repeat(30_000), List.of("customerEmail")),
        arguments("{'customerEmail': " + "{'a':".repeat(10_000), List.of("customerEmail")),
        arguments("{'totalAmount': 1, '\\ud83d': 2}", List.of("totalAmount")));
  }

  @ParameterizedTest
  @MethodSource("brokenDocuments")
  void whatCannotBeReadSaysWhere(String document, List<String> fields) {
    Response answer = shop.post("/orders", document.replace('\'', '"'));

    assertRefused(answer, 400, "malformed-json");
    assertThat(answer.fieldsAtFault()).containsExactlyElementsOf(fields);
    assertThat(answer.text("detail")).contains("line").doesNotContain("a@b.co");
  }

  @Test
  void bytesThatAreNoUtf8AreMalformedAndNoneAreRefused() {
    byte[] latin1 = "{\"customerEmail\": \"\u00e9@b.co\", \"totalAmount\": 1}".getBytes(ISO_8859_1);

    assertRefused(post(BodyPublishers.ofByteArray(latin1), JSON), 400, "malformed-json");
    assertRefused(post(BodyPublishers.noBody(), JSON), 400, "invalid-request");
  }

  @Test
  void aCompressedBodyIsRefusedWithTheRemedy() throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
      gzip.write(Shop.ORDER.getBytes(UTF_8));
    }
    BodyPublisher body = BodyPublishers.ofByteArray(compressed.toByteArray());

    for (Response answer :
        List.of(post(body, JSON), post(body, JSON[0], JSON[1], "Content-Encoding", "gzip"))) {
      assertRefused(answer, 415, "unsupported-media-type");
      assertThat(answer.text("detail")).contains("compressed", "plain JSON");
      assertThat(answer.header("Accept-Encoding")).contains("identity");
    }
  }

  @Test
  void aBodyHasAtMost512KilobytesWithOrWithoutItsLengthAnnounced() {
    for (int tooLarge : new int[] {512 * 1024 + 1, 1024 * 1024}) {
      assertRefused(post(announced(tooLarge), JSON), 413, "body-too-large");
      assertRefused(post(chunked(tooLarge), JSON), 413, "body-too-large");
    }
    Response keyed = post(chunked(1024 * 1024), JSON[0], JSON[1], "Idempotency-Key", "large");
    assertRefused(keyed, 413, "body-too-large");

    assertThat(post(announced(512 * 1024), JSON).status()).isEqualTo(201);
    assertThat(post(chunked(512 * 1024), JSON).status()).isEqualTo(201);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/plain", "application/xml", "application/x-www-form-urlencoded"})
  void aBodyOfAnotherMediaTypeIsRefused(String type) {
    Response answer = post(BodyPublishers.ofString(Shop.ORDER), "Content-Type", type);

    assertRefused(answer, 415, "unsupported-media-type");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "json", "application/xml"})
  void anAnswerOfAnotherMediaTypeIsRefusedAndTheRightOneIsNamed(String accept) {
    String[] header = {"Accept", accept};
    for (Response answer :
        List.of(shop.get("/orders", header), shop.post("/orders", Shop.ORDER, header))) {
      assertRefused(answer, 406, "not-acceptable");
      assertThat(answer.text("detail")).contains("Accept: application/json");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /orders",
    "DELETE, /orders",
    "GET, /orders/019ad0d2-0000-7000-8000-000000000001/pay",
    "PATCH, /orders/019ad0d2-0000-7000-8000-000000000001",
    "FOO, /orders"
  })
  void anotherMethodIsRefusedAndTheRightOnesAreNamed(String method, String path) {
    Response answer =
        shop.send(shop.request(shop.port(), path).method(method, BodyPublishers.noBody()));

    assertRefused(answer, 405, "method-not-allowed");
    assertThat(answer.header("Allow")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/order",
        "/orders/",
        "/error",
        "/x.html",
        "/actuator",
        "/actuator/prometheus"
      })
  void whereNothingIsNothingIsFound(String path) {
    assertRefused(shop.get(path), 404, "not-found");
    assertRefused(shop.get(path, "Accept", "text/html"), 404, "not-found");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"42", "1-1-1-1-1", "019ad0d2-0000-7000-8000-00000000000g", "%20", "a;b=c"})
  void anIdThatIsNoneIsNamed(String id) {
    for (Response answer : List.of(shop.get("/orders/" + id), shop.pay(id), shop.cancel(id))) {
      assertRefused(answer, 400, "invalid-request");
      assertThat(answer.fieldsAtFault()).containsExactly("id");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/./payments", "/v1/../payments", "/payments%25"})
  void pathThatIsNotNormalizedIsNamedAsTheCause(String path) {
    Response answer =
        new RawClient(shop.port()).send("POST " + path + " HTTP/1.1\nHost: localhost");

    assertRefused(answer, 400, "invalid-request");
    assertThat(answer.text("detail")).contains("path", "base URL");
  }

  static Stream<String> rawRequests() {
    return Stream.of(
        "GET /orders/{ HTTP/1.1\nHost: localhost",
        "GET /orders/%00 HTTP/1.1\nHost: localhost",
        "GET /orders/%zz HTTP/1.1\nHost: localhost",
        "GET /orders/a%2Fb HTTP/1.1\nHost: localhost",
        "GET /../orders HTTP/1.1\nHost: localhost",
        "GET /orders HTTP/1.1",
        "GET /orders HTTP/1.1\nHost: a\nHost: b",
        "GET /orders HTTP/1.1\nHost: localhost\nX: " + "x".repeat(20_000),
        "POST /orders HTTP/1.1\nHost: localhost\nContent-Length: -1",
        "POST /orders HTTP/1.1\nHost: localhost\nContent-Type: application/json\nContent-Length: x");
  }

  @ParameterizedTest
  @MethodSource("rawRequests")
  void evenWhatIsHardlyHttpIsAnsweredWithAProblem(String head) {
    Response answer = new RawClient(shop.port()).send(head);

    assertThat(answer.status()).isBetween(400, 499);
    assertRefused(answer, answer.status(), "invalid-request");
  }

  @Test
  void aBodyOfBrokenChunksIsAnsweredWithAProblem() {
    String head =
        """
        POST /orders HTTP/1.1
        Host: localhost
        Content-Type: application/json
        Transfer-Encoding: chunked
        """;

    Response answer = new RawClient(shop.port()).send(head, "zz\r\n{}\r\n0\r\n\r\n");

    assertRefused(answer, 400, "invalid-request");
  }

  @Test
  void aBodyThatComesTooLateMaySimplyBeSentAgain() {
    var protocol = (AbstractHttp11Protocol<?>) Shop.protocol(context);
    assertThat(protocol.getDisableUploadTimeout()).as("the connection's timeout applies").isTrue();
    // For the body only: a short timeout for the connection could end it before the head is sent.
    protocol.setConnectionUploadTimeout(200);
    protocol.setDisableUploadTimeout(false);
    try {
      String head =
          """
          POST /orders HTTP/1.1
          Host: localhost
          Content-Type: application/json
          Content-Length: 60
          """;

      Response answer = new RawClient(shop.port()).send(head, "{");

      assertRefused(answer, 408, "body-too-late");
    } finally {
      protocol.setDisableUploadTimeout(true);
    }
  }

  private void assertRefused(Response answer, int status, String type) {
    assertThat(answer.status()).isEqualTo(status);
    assertThat(answer.header("Content-Type").orElse("")).startsWith("application/problem+json");
    assertThat(answer.type()).isEqualTo(type);
    assertThat(answer.json().get("status").intValue()).isEqualTo(status);
    assertThat(answer.text("title")).isNotBlank();
    assertThat(answer.body())
        .doesNotContain("Exception", "id.kabar.orders", "tools.jackson", "org.");
    assertThat(orders()).isEqualTo(ordersBefore);
  }

  private long orders() {
    return shop.sql().queryForObject("select count(*) from orders", Long.class);
  }

  private Response post(BodyPublisher body, String... headers) {
    return shop.send(shop.request(shop.port(), "/orders").headers(headers).POST(body));
  }

  private static BodyPublisher announced(int length) {
    return BodyPublishers.ofString(Shop.ORDER + " ".repeat(length - Shop.ORDER.length()));
  }

  private static BodyPublisher chunked(int length) {
    byte[] body = (Shop.ORDER + " ".repeat(length - Shop.ORDER.length())).getBytes(UTF_8);
    return BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));
  }
}
