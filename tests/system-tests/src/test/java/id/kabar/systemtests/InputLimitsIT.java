package id.kabar.systemtests;

import static id.kabar.localstack.Service.EMAIL_STUB;
import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.chaos.RecordLoss;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.testservers.EndlessServer;
import id.kabar.testservers.OnlyInProof;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * With the heaps of their containers, the services handle each input at its limit, and reject ten
 * times as much within a second. An input without a limit is tried at a size that would not fit
 * into the heap, and at ten times that.
 */
@OnlyInProof(
    name = "limits",
    coveredBy = {"RenderLimitsTest", "PollLimitIT", "WebhookBodiesTest", "ResponseLimitsTest"})
@Isolated("it times the rejections")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InputLimitsIT {

  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;
  private static final String PAYMENTS = "order.paid";
  private static final String ITEM = "Gayo coffee, medium roast, whole beans, 250 g";
  private static final List<?> ITEMS =
      nCopies(
          500,
          Map.of(
              "name", ITEM, "description", "Washed. ".repeat(12), "quantity", 1, "unitAmount", 1));

  private final int webhookPort = Ports.free();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> notes = new ArrayList<>();
  private volatile Map<String, String> providerSettings = Map.of();
  private Kabar kabar;
  private ShippedHeaps heaps;
  private JdbcClient notifications;
  private String customer;

  @BeforeAll
  void start() throws IOException {
    Path home = Path.of("target", "stack-limits").toAbsolutePath();
    Path kind = Files.createDirectories(home.resolveSibling("limits-templates").resolve("en/grid"));
    Files.writeString(kind.resolve("subject.txt"), "Grid");
    Files.writeString(kind.resolve("body.txt"), "Grid");
    // 100 characters for each pair of rows, one of which makes Java store two bytes for each
    Files.writeString(
        kind.resolve("body.html"),
        "<p>Grid</p>{{#data.rows}}{{#data.rows}}<p>€ {{name}} "
            + "x".repeat(87)
            + "</p>{{/data.rows}}{{/data.rows}}");
    LocalStack stack =
        LocalStack.onFreePorts(home)
            .withOneRelay()
            .with(EMAIL_STUB, "_JAVA_OPTIONS", "-Xmx512m")
            .with(NOTIFICATION_SERVICE, "EMAIL_TEMPLATES", kind.getParent().getParent().toString())
            .with(NOTIFICATION_SERVICE, "EMAIL_WEBHOOKS_PORT", Integer.toString(webhookPort))
            .with(NOTIFICATION_SERVICE, "EMAIL_POSTMARK_WEBHOOK_CREDENTIALS", "hook:right")
            .withEach(NOTIFICATION_SERVICE, _ -> providerSettings);
    heaps = new ShippedHeaps(stack);
    stack.wipe();
    stack.start();
    kabar = new Kabar(stack);
    notifications = kabar.databases().jdbc(stack.jdbcUrl("notifications"));
  }

  @AfterAll
  void stop() {
    kabar.close();
  }

  @BeforeEach
  void beginMeasurement() throws IOException {
    ShippedHeaps.MEBIBYTES.keySet().forEach(service -> kabar.start(service.label()));
    kabar.provider().works();
    customer = UUID.randomUUID() + "@" + Shop.CUSTOMERS;
    notes.clear();
    heaps.reset();
  }

  @AfterEach
  void everyServiceHasSurvived(TestInfo test) throws IOException {
    List<String> peaks = new ArrayList<>();
    for (Service service : ShippedHeaps.MEBIBYTES.keySet()) {
      assertThat(heaps.logSinceReset(service).lines().filter(it -> it.contains("OutOfMemoryError")))
          .as(service.label())
          .isEmpty();
      assertThat(kabar.stack().instance(service.label()).isAlive()).as(service.label()).isTrue();
      peaks.add(service.label() + " " + heaps.peakAfterCollection(service));
    }
    System.out.printf(
        "FIGURE: %s %s: peak MiB after a collection %s %s%n",
        test.getTestMethod().orElseThrow().getName(),
        test.getDisplayName().endsWith("()") ? "" : test.getDisplayName(),
        peaks,
        String.join("; ", notes));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  @Order(1)
  void request(String input, String path, int limit, int status, IntFunction<Map<String, ?>> body) {
    IntStream.range(0, 20)
        .boxed()
        .gather(Gatherers.mapConcurrent(4, _ -> orders().call("POST", path, body.apply(limit))))
        .forEach(response -> response.expect(201));
    awaitEmails(20);

    String tooLarge = JsonMapper.shared().writeValueAsString(body.apply(10 * limit));
    rejectedWithinASecond(status, () -> orders().call("POST", path, tooLarge));
  }

  Stream<Arguments> request() {
    return Stream.of(
        input(
            "10,000 items",
            "/payments",
            10_000,
            413,
            n -> payment(n, nCopies(n, Map.of("name", "a", "quantity", 1, "unitAmount", 1)))),
        input(
            "32 KiB of data",
            "/emails",
            32 * KIB,
            400,
            n -> email("kind", "grid", "data", Map.of("a", "x".repeat(n - 8)))),
        input(
            "1 MiB message",
            "/emails",
            MIB,
            413,
            n -> email("message", Map.of("subject", "s", "text", "word ".repeat((n - 1) / 5)))),
        input(
            "5 MiB of files",
            "/emails",
            5 * MIB,
            413,
            n -> email("kind", "grid", "attachments", List.of(file(n)))),
        input(
            "7 MiB of MIME",
            "/emails",
            7 * MIB,
            413,
            n -> email("message", Map.of("mime", mime(n)))));
  }

  private static Arguments input(
      String name, String path, int limit, int status, IntFunction<Map<String, ?>> body) {
    return Arguments.of(name, path, limit, status, body);
  }

  /** In Base64, two rows of the second size, or one of the third, almost fill a transaction. */
  @ParameterizedTest(name = "{0} KiB")
  @CsvSource({"300, 200", "1100, 60", "2250, 30", "7168, 10"})
  @Order(2)
  void backlogOfMimeRows(int kibibytes, int count) {
    Map<String, ?> message = Map.of("mime", mime(kibibytes * KIB));
    kabar
        .databases()
        .jdbc(kabar.stack().jdbcUrl(ShopDatabase.NAME))
        .sql(
            """
            insert into kabar_outbox (type, payload)
            select 'email', jsonb_set(cast(? as jsonb), '{key}', to_jsonb(gen_random_uuid()))
            from generate_series(1, ?)
            """)
        .params(JsonMapper.shared().writeValueAsString(email("message", message)), count)
        .update();

    awaitEmails(count);
  }

  @Test
  @Order(2)
  void operatorRequest() {
    String atLimit = "{}" + " ".repeat(2 * MIB - 2);
    support().call("POST", "/email/preview", atLimit).expect(200);

    String tooLarge = atLimit + " ".repeat(18 * MIB);
    rejectedWithinASecond(413, () -> support().call("POST", "/email/preview", tooLarge));
  }

  /** The provider is slow, so that the large emails would be in memory together. */
  @Test
  @Order(3)
  void templateAtItsLimit() {
    kabar.provider().breaks("{\"mode\": \"delay\", \"delayMillis\": 500}");
    support().post("/provider/pause", Map.of("reason", "a backlog"));
    IntStream.range(0, 64)
        .forEach(_ -> orders().post("/emails", email("kind", "grid", "data", rows(199))));
    String large = customer;
    customer = UUID.randomUUID() + "@" + Shop.CUSTOMERS;
    IntStream.range(0, 5).forEach(_ -> orders().post("/payments", payment(1, List.of())));
    kabar.awaitPublished();
    patiently("the backlog")
        .until(
            () -> notifications.sql("select count(*) from inbox").query(Long.class).single() >= 69);
    double earlier = attemptsWithoutACall();
    support().post("/provider/resume", Map.of("reason", "a backlog"));
    long begun = System.nanoTime();

    awaitEmails(5);
    long before = kabar.provider().acceptedFor(large);
    notes.add(
        "receipts in "
            + Duration.ofNanos(System.nanoTime() - begun).toMillis()
            + " ms, after "
            + before
            + " large emails");
    assertThat(before).as("large emails before the receipts").isLessThan(32);
    customer = large;
    awaitEmails(64);
    notes.add("all in " + Duration.ofNanos(System.nanoTime() - begun).toMillis() + " ms");
    assertThat(attemptsWithoutACall() - earlier)
        .as("one for each move to the large lane")
        .isEqualTo(64);
  }

  private double attemptsWithoutACall() {
    return kabar
        .metrics(NOTIFICATION)
        .filter(it -> it.startsWith("notification_email_seconds_count") && it.contains("notcalled"))
        .mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' '))))
        .sum();
  }

  /**
   * Empty objects make the largest tree. The provider is slow, so that many emails are in flight.
   */
  @ParameterizedTest(name = "{0} KiB")
  @CsvSource({"31, 400", "195, 200", "1000, 40"})
  @Order(3)
  void eventsOfManySmallValues(int kibibytes, int count) throws Exception {
    kabar.provider().breaks("{\"mode\": \"delay\", \"delayMillis\": 200}");
    kabar.stop(NOTIFICATION);
    publishPayments(
        count, 1, "\"data\": {\"rows\": [" + "{},".repeat(kibibytes * KIB / 3) + "{}]}");
    kabar.start(NOTIFICATION);

    awaitEmails(count);
  }

  @ParameterizedTest(name = "{0} rows")
  @ValueSource(ints = {633, 1_300})
  @Order(4)
  void templateAboveItsLimit(int rows) {
    Map<String, ?> preview = Map.of("kind", "grid", "fields", Map.of("data", rows(rows)));
    assertThat(
            rejectedWithinASecond(400, () -> support().call("POST", "/email/preview", preview))
                .text())
        .contains("4000000 characters");

    String event =
        orders()
            .post("/emails", email("kind", "grid", "data", rows(rows)))
            .required("eventId")
            .asString();

    assertThat(awaitDeadLetter("event:" + event)).contains("4000000 characters");
  }

  @ParameterizedTest(name = "{0} of 1 MiB")
  @ValueSource(ints = {400, 4_000})
  @Order(5)
  void deliveryReports(int count) throws IOException {
    byte[] large = ("{}" + " ".repeat(MIB - 2)).getBytes(UTF_8);
    var wrong = Stream.generate(() -> report("wrong", large)).limit(count).toList();
    var right = Stream.generate(() -> report("right", large)).limit(20).toList();

    assertThat(statuses(wrong).keySet()).isSubsetOf(401, 503);
    assertThat(statuses(right).keySet()).isSubsetOf(200, 503);
    notes.add("wrong password " + statuses(wrong) + ", right password " + statuses(right));
    assertThat(
            heaps.logSinceReset(NOTIFICATION_SERVICE).lines().filter(it -> it.startsWith("\tat ")))
        .isEmpty();
    String tooLarge = " ".repeat(10 * MIB);
    rejectedWithinASecond(
        413, () -> ServiceClient.of(webhook()).as("hook", "right").call("POST", "", tooLarge));
  }

  @Test
  @Order(6)
  void ordinaryBurstOfDeliveryReports() {
    var burst =
        IntStream.range(0, 1_000)
            .mapToObj(
                n ->
                    """
                    {"RecordType": "Delivery", "MessageID": "%s", "DeliveredAt": "2026-12-01T10:00:00Z"}%s"""
                        .formatted(UUID.randomUUID(), " ".repeat(n % 10 == 0 ? 768 * KIB : 0)))
            .map(body -> report("right", body.getBytes(UTF_8)))
            .toList();

    assertThat(statuses(burst)).isEqualTo(Map.of(200, 1_000L));
  }

  /** They wait together, so that each has been postponed behind the one before it. */
  @Test
  @Order(6)
  void orderWith100Parcels() {
    support().post("/provider/pause", Map.of("reason", "a backlog"));
    List<?> items = List.of(Map.of("name", ITEM, "quantity", 100, "unitAmount", 1));
    String order = orders().post("/payments", payment(100, items)).required("id").asString();
    IntStream.range(0, 100)
        .forEach(
            n -> orders().post("/orders/" + order + "/shipments", Map.of("reference", "P" + n)));
    kabar.awaitPublished();
    support().post("/provider/resume", Map.of("reason", "a backlog"));
    long begun = System.nanoTime();

    awaitEmails(101);

    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    notes.add("101 emails in " + took.toMillis() + " ms");
    assertThat(took).isLessThan(Duration.ofSeconds(15));
  }

  /** The first 1,500 parcels list 500 items of their own. */
  @ParameterizedTest(name = "{0} parcels")
  @ValueSource(ints = {1_500, 15_000})
  @Order(7)
  void orderOf500Items(int parcels) throws Exception {
    String order = orders().post("/payments", payment(500, ITEMS)).required("id").asString();
    String path = "/orders/" + order;
    String parcel =
        orders()
            .post(path + "/shipments", Map.of("reference", "1", "items", ITEMS))
            .required("eventId")
            .asString();
    awaitEmails(2);
    kabar
        .databases()
        .jdbc(kabar.stack().jdbcUrl("orders"))
        .sql(
            """
            insert into shipment (event_id, order_id, reference, sequence, created_at, details)
            select gen_random_uuid(), order_id, n, n + 1, created_at, case when n <= 1500 then details end
            from shipment, generate_series(2, ?) n
            where event_id = cast(? as uuid)
            """)
        .params(parcels, parcel)
        .update();

    long begun = System.nanoTime();
    assertThat(support().get(path).required("emails").size()).isEqualTo(parcels + 1);
    notes.add("opened in " + Duration.ofNanos(System.nanoTime() - begun).toMillis() + " ms");
    assertThat(support().get(path + "/emails/" + parcel + "/preview").required("text").asString())
        .contains(ITEM);
    assertThat(orders().get(path + "/customer?eventId=" + parcel).toString()).contains(ITEM);
    support().post(path + "/emails", Map.of("reason", "not received", "key", UUID.randomUUID()));
    assertThat(kabar.awaitMessages(customer, 3).getLast().required("text").asString())
        .contains(ITEM);
    var events = HttpRequest.newBuilder(URI.create(kabar.stack().orders() + path + "/events"));
    orders().headers().forEach(events::header);
    try (InputStream all = http.send(events.build(), BodyHandlers.ofInputStream()).body()) {
      assertThat(all.transferTo(OutputStream.nullOutputStream())).isGreaterThan(parcels * 90_000L);
    }
  }

  /** Ten orders, whose parcels have 32 KiB of empty objects each. */
  @ParameterizedTest(name = "{0} parcels")
  @CsvSource({"125, 200", "1250, 422"})
  @Order(7)
  void exportOfLargeOrders(int parcels, int status) {
    kabar
        .databases()
        .jdbc(kabar.stack().jdbcUrl("orders"))
        .sql(
            """
            with placed as (
              insert into orders (id, version, customer_email, total_amount, currency, status, created_at)
              select gen_random_uuid(), 0, ?, 1, 'EUR', 'PENDING', now() from generate_series(1, 10)
              returning id)
            insert into shipment (event_id, order_id, reference, sequence, created_at, details)
            select gen_random_uuid(), id, n, n, now(), cast('{"data":{"€":[' || repeat('{},', 10900) || '{}]}}' as json)
            from placed, generate_series(1, ?) n
            """)
        .params(customer, parcels)
        .update();

    ServiceClient.asOperator(kabar.stack().orders(), kabar.stack().operatorPassword())
        .call("POST", "/erasures/export", Map.of("address", customer, "list", "orders"))
        .expect(status);
  }

  @ParameterizedTest(name = "{0} in {1}")
  @CsvSource({
    "value, order.paid",
    "key, order.events",
    "header, order.paid",
    "value, order.paid.DLT"
  })
  @Order(8)
  void foreignRecordsOf19Mb(String part, String topic) throws Exception {
    String huge = "x".repeat(19_000_000);
    String before = "select count(*) from dead_letter where dead_letter_offset is not null";
    long copied = notifications.sql(before).query(Long.class).single();
    kabar.stop(NOTIFICATION);
    try (var producer = producer("gzip")) {
      for (int i = 0; i < 20; i++) {
        var record =
            new ProducerRecord<>(
                topic, part.equals("key") ? huge : "key", part.equals("value") ? huge : "{}");
        record.headers().add("ce_type", "id.kabar.OrderPaid.v1".getBytes(UTF_8));
        record.headers().add("note", (part.equals("header") ? huge : "").getBytes(UTF_8));
        producer.send(record).get();
      }
    }
    kabar.start(NOTIFICATION);

    patiently("the copies")
        .until(() -> notifications.sql(before).query(Long.class).single() == copied + 20);
    assertThat(
            notifications
                .sql(
                    "select max(greatest(length(payload), length(record_key), length(headers::text))) from dead_letter where event_id is null")
                .query(Integer.class)
                .single())
        .isEqualTo(64 * KIB);
  }

  @ParameterizedTest(name = "{0} orders of 500 items")
  @ValueSource(ints = {300, 3_000})
  @Order(9)
  void backlogInACompressedTopic(int count) throws Exception {
    compressPayments("zstd");
    payWhileNothingConsumes(count, ITEMS);
    kabar.start(NOTIFICATION);

    awaitEmails(count);
  }

  @Test
  @Order(10)
  void largeEventsThatKafkaHasLost() {
    payWhileNothingConsumes(
        200,
        nCopies(
            500,
            Map.of("name", ITEM, "description", "€".repeat(130), "quantity", 1, "unitAmount", 1)));
    RecordLoss.dropAll(kabar.stack().bootstrapServers());
    kabar.start(NOTIFICATION);

    awaitEmails(200);
  }

  @Test
  @Order(11)
  void eventsOf1MbIn200Partitions() throws Exception {
    compressPayments("producer");
    kabar.stop(NOTIFICATION);
    try (Admin admin = admin()) {
      admin.createPartitions(Map.of(PAYMENTS, NewPartitions.increaseTo(200))).all().get();
    }
    publishPayments(400, 200, "\"note\": \"" + "x".repeat(1_040_000) + "\"");
    kabar.start(NOTIFICATION);

    awaitEmails(400);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"smtp, '', 220-more~, exceeds 64 KiB", "http, HTTP/1.1 200 OK~, A: a~, header count"})
  @Order(12)
  void endlessReply(String provider, String start, String repeated, String failure)
      throws IOException {
    try (var server =
        new EndlessServer(start.replace("~", "\r\n"), repeated.replace("~", "\r\n"))) {
      providerSettings =
          provider.equals("smtp")
              ? Map.of(
                  "EMAIL_PROVIDER",
                  "smtp",
                  "SPRING_MAIL_HOST",
                  "127.0.0.1",
                  "SPRING_MAIL_PORT",
                  Integer.toString(server.port()))
              : Map.of("EMAIL_URL", "http://127.0.0.1:" + server.port());
      kabar.stop(NOTIFICATION);
      kabar.start(NOTIFICATION);
      support().get("/email/preview"); // loads the classes that render

      JsonNode result =
          rejectedWithinASecond(
                  200, () -> support().call("POST", "/email/test", Map.of("to", customer)))
              .json();

      assertThat(result.required("accepted").asBoolean()).isFalse();
      assertThat(result.required("answer").asString()).contains(failure);
    }
  }

  private Response rejectedWithinASecond(int status, Supplier<Response> call) {
    long begun = System.nanoTime();
    Response response = call.get().expect(status);
    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    notes.add("rejected in " + took.toMillis() + " ms");
    assertThat(took).isLessThan(Duration.ofSeconds(1));
    return response;
  }

  private void awaitEmails(int count) {
    patiently(count + " emails")
        .atMost(Duration.ofMinutes(10))
        .failFast(
            "notification-service has ended", () -> !kabar.stack().instance(NOTIFICATION).isAlive())
        .until(() -> kabar.provider().acceptedFor(customer), accepted -> accepted == count);
  }

  private String awaitDeadLetter(String reference) {
    var detail =
        notifications.sql("select detail from dead_letter where reference = ?").param(reference);
    return patiently("the dead letter")
        .until(() -> detail.query(String.class).list(), found -> !found.isEmpty())
        .getFirst();
  }

  /** As another producer would, whom the limits of order-service do not bind. */
  private void publishPayments(int count, int partitions, String field) throws Exception {
    try (var producer = producer("none")) {
      patiently("the partitions")
          .until(() -> producer.partitionsFor(PAYMENTS).size() >= partitions);
      for (int i = 0; i < count; i++) {
        String event =
            """
            {"eventId": "%1$s", "orderId": "%1$s", "customerEmail": "%2$s", "totalAmount": 1, "currency": "EUR",
             "paidAt": "2026-12-01T10:00:00Z", %3$s}"""
                .formatted(UUID.randomUUID(), customer, field);
        var record = new ProducerRecord<>(PAYMENTS, i % partitions, "key", event);
        record.headers().add("ce_type", "id.kabar.OrderPaid.v1".getBytes(UTF_8));
        producer.send(record).get();
      }
    }
  }

  private void payWhileNothingConsumes(int count, List<?> items) {
    kabar.stop(NOTIFICATION);
    IntStream.range(0, count)
        .boxed()
        .gather(
            Gatherers.mapConcurrent(
                4, _ -> orders().call("POST", "/payments", payment(500, items))))
        .forEach(response -> response.expect(201));
    kabar.awaitPublished();
  }

  private Map<String, ?> payment(int total, List<?> items) {
    return Map.of(
        "orderNumber",
        UUID.randomUUID(),
        "customerEmail",
        customer,
        "currency",
        "EUR",
        "totalAmount",
        total,
        "items",
        items);
  }

  private Map<String, ?> email(Object... namesAndValues) {
    Map<String, Object> email = new HashMap<>(Map.of("key", UUID.randomUUID(), "to", customer));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      email.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return email;
  }

  private static Map<String, ?> rows(int count) {
    return Map.of("rows", nCopies(count, Map.of("name", "abc")));
  }

  private static Map<String, ?> file(int bytes) {
    return Map.of(
        "name", "a.bin", "contentType", "application/octet-stream", "content", new byte[bytes]);
  }

  private static byte[] mime(int bytes) {
    String head =
        """
        Subject: A file
        Content-Type: multipart/mixed; boundary=b

        --b

        Here it is.
        --b
        Content-Type: application/octet-stream; name=a.bin
        Content-Transfer-Encoding: base64

        """;
    String line = "A".repeat(76) + "\n";
    return (head + line.repeat((bytes - head.length() - 6) / line.length()) + "--b--\n")
        .getBytes(UTF_8);
  }

  private CompletableFuture<Integer> report(String password, byte[] body) {
    var request =
        HttpRequest.newBuilder(webhook())
            .timeout(Duration.ofMinutes(2))
            .header("Content-Type", "application/json")
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("hook:" + password).getBytes(UTF_8)))
            // Unlike ofByteArray, it does not copy the whole body for each request.
            .POST(
                BodyPublishers.fromPublisher(
                    BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)),
                    body.length));
    return http.sendAsync(request.build(), BodyHandlers.discarding())
        .thenApply(response -> response.statusCode());
  }

  private static Map<Integer, Long> statuses(List<CompletableFuture<Integer>> responses) {
    return responses.stream().collect(groupingBy(CompletableFuture::join, counting()));
  }

  private URI webhook() {
    return URI.create("http://127.0.0.1:" + webhookPort + "/webhooks/postmark");
  }

  private void compressPayments(String type) throws Exception {
    var change =
        new AlterConfigOp(new ConfigEntry("compression.type", type), AlterConfigOp.OpType.SET);
    try (Admin admin = admin()) {
      admin
          .incrementalAlterConfigs(
              Map.of(new ConfigResource(ConfigResource.Type.TOPIC, PAYMENTS), List.of(change)))
          .all()
          .get();
    }
  }

  private KafkaProducer<String, String> producer(String compression) {
    return new KafkaProducer<>(
        Map.of(
            "bootstrap.servers",
            kabar.stack().bootstrapServers(),
            "compression.type",
            compression,
            "max.request.size",
            30 * MIB,
            "metadata.max.age.ms",
            1_000),
        new StringSerializer(),
        new StringSerializer());
  }

  private Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", kabar.stack().bootstrapServers()));
  }

  private ServiceClient orders() {
    return kabar.shop().orders();
  }

  private ServiceClient support() {
    return kabar.management(NOTIFICATION).withTimeout(Duration.ofMinutes(2));
  }
}
