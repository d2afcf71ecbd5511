package id.kabar.orders.shopoutbox.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

@WholeService
@DirtiesContext // stops the reader
@Tag("slow")
class ShopOutboxOperatorsIT {

  private static final Database TABLE =
      TestPostgres.shared().freshDatabase("operated", "order_service");

  @Autowired Shop shop;
  @Autowired ShopOutboxMetrics metrics;

  private final String number = UUID.randomUUID().toString();

  @DynamicPropertySource
  static void shopOutbox(DynamicPropertyRegistry properties) throws IOException {
    TABLE.execute(Files.readString(Path.of("../examples/sql/postgresql.sql")));
    properties.add("orders.shop-outbox.url", TABLE::jdbcUrl);
    properties.add("orders.shop-outbox.username", TABLE::user);
    properties.add("orders.shop-outbox.password", TABLE::password);
  }

  @AfterEach
  void emptyTheTable() {
    TABLE.execute("delete from kabar_outbox");
  }

  @Test
  void failedEmailIsListedWithItsReference() {
    String row =
        failedRow(
            "email",
            "{\"kind\": \"note\", \"key\": \"k#\", \"reference\": \"#\", \"to\": \"ani@gmail\"}"
                .replace("#", number));

    assertThat(backlog().at("/rows/0/reference").asString()).isEqualTo(number);
    assertThat(act(row + "/dismiss", "").status()).isEqualTo(200);
  }

  @Test
  void tableWhoseRowsCannotBeListedIsAProblemAndNoErrorOfKabar() {
    failedRow("email", "{}");
    TABLE.execute("alter table kabar_outbox rename order_number to renamed");
    try {
      Response response = shop.get("/shop-outbox");

      assertThat(response.status()).isEqualTo(200);
      assertThat(response.text("problem")).contains("order_number");
    } finally {
      TABLE.execute("alter table kabar_outbox rename renamed to order_number");
    }
  }

  /** Rows with one key share a report, which has only the error of the latest. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          email   | "to": "ani@gmail"                                            | true
          email   | "to": "ani@gmail"; "to": "ani@"                              | true
          email   | "to": "ani@gmail", "expiresAt": "soon"                       | false
          email   | "to": "ani@gmail", "unknown": 1                              | false
          email   | "to": "ani@gmail", "message": {"mime": "?"}                  | false
          email   | "to": "ani@example.com", "unknown": 1; "to": "a@"; "to": "b" | false
          payment | "to": "ani@gmail"                                            | false
          """)
  void supportDismissesOnlyEmailsWhoseRecipientIsTheirOnlyError(
      String type, String rows, boolean routine) {
    int before = wrongRecipients("rows");
    List<String> failed =
        Stream.of(rows.split(";", -1))
            .map(
                fields ->
                    "{\"kind\": \"note\", \"key\": \"#\", \"orderNumber\": \"#\", " + fields + "}")
            .map(payload -> failedRow(type, payload.replace("#", number)))
            .toList();
    JsonNode report = rejected().get(0);
    assertThat(report.required("wrongRecipient").asBoolean()).isEqualTo(routine);
    assertThat(wrongRecipients("rows") - before).isEqualTo(routine ? failed.size() : 0);
    assertThat(recipientOf(report).json().hasNonNull("to")).isEqualTo(routine);

    Response response =
        shop.post(
            "/rejected-reports/" + report.get("id") + "/handled", "{\"requestedBy\": \"agent\"}");

    assertThat(response.status()).isEqualTo(routine ? 200 : 409);
    assertThat(TABLE.texts("select id from kabar_outbox order by id"))
        .isEqualTo(routine ? List.of() : failed);
    assertThat(rejected()).hasSize(routine ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delete from kabar_outbox",
        "update kabar_outbox set payload = null",
        "update kabar_outbox set created_at = created_at + interval '1 s'", // another row with its
        // id
        "update kabar_outbox set payload = replace(payload, 'Wati', 'budi')"
      })
  void wrongRecipientIsShownOnlyWhileItsOwnRowHasIt(String change) {
    failedRow("email", emailTo("Wati@gmail"));
    JsonNode report = rejected().get(0);
    assertThat(recipientOf(report).body()).isEqualTo("{\"to\":\"Wati@gmail\"}");

    TABLE.execute(change);

    assertThat(recipientOf(report).body()).isEqualTo("{\"to\":null}");
  }

  @Test
  void erasedRecipientIsNotShownEvenIfTheShopRestoresItsRow() {
    String address = number + "@example.com";
    String payload = emailTo("Wati <" + address);
    failedRow("email", payload);
    JsonNode report = rejected().get(0);
    assertThat(recipientOf(report).text("to")).endsWith(address);

    shop.post("/erasures", "{\"address\": \"" + address + "\"}", Shop.operator());
    TABLE.execute(
        "update kabar_outbox set status = 'failed', payload = '"
            + payload
            + "' where type = 'email'");

    assertThat(recipientOf(report).body()).isEqualTo("{\"to\":null}");
  }

  private String emailTo(String to) {
    return "{\"kind\": \"note\", \"key\": \"%s\", \"orderNumber\": \"%s\", \"to\": \"%s\"}"
        .formatted(number, number, to);
  }

  private Response recipientOf(JsonNode report) {
    return shop.get("/rejected-reports/" + report.get("id") + "/recipient");
  }

  private int wrongRecipients(String count) {
    return shop.get("/rejected-reports").json().requiredAt("/wrongRecipients/" + count).asInt();
  }

  @Test
  void failedRowIsListedAndRetriedWithACorrectedPayload() {
    String row = failedRow("payment", payment(-1));
    assertThat(backlog().toString())
        .contains("\"failed\":1", number, "totalAmount must be at least 0")
        .doesNotContain("hidden");
    awaitMetrics("orders_shop_outbox_rows{status=\"failed\"} 1.0", "orders_shop_outbox_late 0.0");

    assertThat(shop.post("/shop-outbox/" + row + "/retry", "").status()).isEqualTo(401);
    assertThat(act(row + "/retry", "{,").type()).isEqualTo("malformed-json");
    assertThat(act(row + "/retry", "[]").status()).isEqualTo(400);
    assertThat(act(row + "/retry", payment(1)).status()).isEqualTo(200);

    awaitStatus(row, "done");
    assertThat(shop.get("/orders?orderNumber=" + number).text("orders/0/customerName"))
        .isEqualTo("Zoë 陈");
    assertThat(rejected()).isEmpty();
    assertThat(act(row + "/retry", "").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7 hours", "-7 hours"})
  void requestOutranksOnlyTheRowsThatAreInTheTableWhateverTheShopsClock(String offset) {
    String correction =
        "{\"orderNumber\": \"" + number + "\", \"customerEmail\": \"#@example.com\"}";
    String clock = "alter table kabar_outbox alter created_at set default clock_timestamp()";
    shop.post("/payments", payment(1));
    TABLE.execute(clock + " + interval '" + offset + "'");
    try {
      String older =
          failedRow("correction", correction.replace("#", "budi").replace("}", ", \"x\": 1}"));
      shop.post("/corrections", correction.replace("#", "citra"));
      act(older + "/retry", correction.replace("#", "budi"));
      awaitStatus(older, "done");
      assertThat(address()).startsWith("citra@");

      TABLE.execute(
          "insert into kabar_outbox (type, payload) values ('correction', '%s')"
              .formatted(correction.replace("#", "dewi")));
      await().until(this::address, it -> it.startsWith("dewi@"));
    } finally {
      TABLE.execute(clock);
    }
  }

  private String address() {
    return shop.get("/orders?orderNumber=" + number).text("orders/0/customerEmail");
  }

  @Test
  void retriedRowGetsThePostedOutcome() {
    String row = failedRow("payment", payment(-1));
    act(row + "/retry", payment(1));
    awaitStatus(row, "done");
    String order = shop.get("/orders?orderNumber=" + number).text("orders/0/id");
    String event = shop.get("/orders/" + order + "/events").text("events/0/eventId");
    String outcome = "{\"eventId\":\"" + event + "\",\"outcome\":\"sent\"}";
    String attention = "\"attention\":[{\"eventId\":\"" + event + "\",\"reason\":\"REJECTED\"}]";

    assertThat(shop.post("/email-outcomes/attention", "{" + attention + "}").status())
        .isEqualTo(204);
    await()
        .untilAsserted(
            () ->
                assertThat(shop.get("/email-outcomes").body())
                    .isEqualTo("{\"outcomes\":[],%s,\"next\":%s}".formatted(attention, row)));

    assertThat(
            shop.post("/email-outcomes", "{\"outcomes\":" + Collections.nCopies(500, outcome) + "}")
                .status())
        .isEqualTo(204);

    await().until(() -> TABLE.texts("select outcome from kabar_outbox").contains("sent " + event));
    assertThat(shop.get("/email-outcomes").body())
        .isEqualTo("{\"outcomes\":[%s],\"attention\":[],\"next\":%s}".formatted(outcome, row));
    assertThat(backlog().get("keepsOutcomes").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "{}",
        "{\"eventId\":\"0190a3c2-7b1e-8f04-9c55-2d6e81b7a930\",\"reason\":\"ani@example.com\"}"
      })
  void attentionNeedsAnEventIdAndACodeAsItsReason(String entry) {
    Shop.Response response =
        shop.post("/email-outcomes/attention", "{\"attention\":[" + entry + "]}");

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.text("errors/0/field")).startsWith("attention");
  }

  @Test
  void invalidOutcomesAreRejectedWithTheirFields() {
    Shop.Response response =
        shop.post(
            "/email-outcomes", "{\"outcomes\":[{\"eventId\":\"7\",\"outcome\":\"lost\"},{}]}");

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.json().findValuesAsString("field"))
        .containsExactlyInAnyOrder(
            "outcomes[0].eventId",
            "outcomes[0].outcome",
            "outcomes[1].eventId",
            "outcomes[1].outcome");
    assertThat(shop.post("/email-outcomes", "{}").status()).isEqualTo(400);
    assertThat(shop.get("/email-outcomes?after=x").status()).isEqualTo(400);
  }

  @Test
  void emptyTableIsLateUntilItIsComparedAfterARestore() {
    shop.sql()
        .update(
            """
            insert into outbox_audit (at, operator, action, selected, count) -- later than any comparison
            values (now() + interval '1 hour', 'test', 'restore', '2026-01-01T00:00Z', 0)
            """);
    try {
      assertThat(backlog().required("late").asBoolean()).isTrue();
    } finally {
      shop.sql().update("delete from outbox_audit where action = 'restore'");
    }
    assertThat(backlog().required("late").asBoolean()).isFalse();
  }

  @Test
  void failedRowsAreRetriedAsTheyAre() {
    String first = failedRow("paid", payment(1));
    String second = failedRow("hidden@example.com", payment(1));
    assertThat(backlog().findValuesAsString("type")).containsExactly("paid", "(invalid)");
    TABLE.execute("update kabar_outbox set type = 'payment'");

    assertThat(act(first + "/retry", "").status()).isEqualTo(200);
    awaitStatus(first, "done");
    assertThat(act("retry", "").text("rows")).isEqualTo("1");
    awaitStatus(second, "done");
    assertThat(rejected()).isEmpty();
  }

  @Test
  void dismissingARowOrItsRejectedReportDismissesBoth() {
    String row = failedRow("payment", payment(-1));
    assertThat(act(row + "/dismiss", "").status()).isEqualTo(200);
    assertThat(rejected()).isEmpty();
    assertThat(act(row + "/dismiss", "").status()).isEqualTo(404);

    failedRow("payment", payment(-1));
    assertThat(dismissRejectedReport().status()).isEqualTo(200);
    assertThat(backlog().get("rows")).isEmpty();
  }

  @Test
  void rowWithoutAnOrderNumberOutlivesTheReportThatItShares() {
    String row = failedRow("payment", "{");
    JsonNode shared = shop.get("/rejected-reports").json().at("/reports/0");

    String dismissal = "/rejected-reports/" + shared.get("id") + "/dismiss";
    assertThat(shop.post(dismissal, "", Shop.operator()).status()).isEqualTo(200);

    assertThat(backlog().findValuesAsString("id")).containsExactly(row);
  }

  @Test
  void requestsOpenAtMostTwoConnections() throws SQLException {
    try (var callers = Executors.newVirtualThreadPerTaskExecutor();
        Connection holder = TABLE.connect();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("lock table kabar_outbox");
      var responses = Stream.generate(() -> callers.submit(this::backlog)).limit(8).toList();
      String blocked =
          "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

      await()
          .during(Duration.ofMillis(500))
          .until(() -> TABLE.texts(blocked), List.of("3")::equals); // with the reader's

      holder.rollback();
      assertThat(responses)
          .allSatisfy(it -> assertThat(it.get().get("enabled").asBoolean()).isTrue());
    }
  }

  @Test
  void rowIsLateIfItIsOverdueButNotWhileItWaitsForItsPayment() throws SQLException {
    String refund = "{\"orderNumber\": \"" + number + "\", \"reference\": \"R\", \"amount\": 1}";
    TABLE.execute(
        "insert into kabar_outbox (type, payload, created_at) values ('refund', '%s', now() - interval '10 minutes')"
            .formatted(refund));
    await().until(() -> backlog().at("/rows/0/error").isString());
    assertThat(backlog().get("late").asBoolean()).isFalse();
    assertThat(backlog().get("oldestWaitingSeconds").asLong()).isGreaterThanOrEqualTo(600);

    String row = failedRow("paid", "{}");
    try (Connection holder = TABLE.connect();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("select from kabar_outbox where id = " + row + " for key share");
      TABLE.execute(
          "update kabar_outbox set status = 'waiting', created_at = now() - interval '2 minutes' where id = "
              + row);

      assertThat(backlog().get("late").asBoolean()).isTrue();
      awaitMetrics("orders_shop_outbox_late 1.0");
    }
  }

  @Test
  void unreadableTableIsReportedAndLeavesTheRejectedReportOpen() {
    String row = failedRow("payment", payment(-1));
    TABLE.execute("alter table kabar_outbox rename to elsewhere");
    try {
      assertThat(backlog().get("problem").asString()).contains("kabar_outbox");
      assertThat(
              List.of(
                  act(row + "/retry", ""), dismissRejectedReport(), recipientOf(rejected().get(0))))
          .allSatisfy(
              response -> {
                assertThat(response.status()).isEqualTo(503);
                assertThat(response.text("detail")).contains("kabar_outbox");
              });
      assertThat(rejected()).hasSize(1);
      awaitMetrics(
          "orders_shop_outbox_unreadable 1.0",
          "orders_shop_outbox_oldest_seconds{status=\"failed\"} NaN");
    } finally {
      TABLE.execute("alter table elsewhere rename to kabar_outbox");
    }
    assertThat(dismissRejectedReport().status()).isEqualTo(200);
  }

  private String payment(int amount) {
    return "{\"orderNumber\": \"%s\", \"customerEmail\": \"hidden@example.com\", \"customerName\": \"Zoë 陈\", \"totalAmount\": %s}"
        .formatted(number, amount);
  }

  private static String failedRow(String type, String payload) {
    String id =
        TABLE
            .texts(
                "insert into kabar_outbox (type, payload) values ('%s', '%s') returning id"
                    .formatted(type, payload))
            .getFirst();
    awaitStatus(id, "failed");
    return id;
  }

  private static void awaitStatus(String id, String status) {
    await()
        .until(
            () -> TABLE.texts("select status from kabar_outbox where id = " + id),
            List.of(status)::equals);
  }

  private void awaitMetrics(String... lines) {
    await()
        .untilAsserted(
            () -> {
              metrics.sample();
              assertThat(shop.manage("/actuator/prometheus").body()).contains(lines);
            });
  }

  private Response act(String path, String body) {
    return shop.post("/shop-outbox/" + path, body, Shop.operator());
  }

  private Response dismissRejectedReport() {
    return shop.post(
        "/rejected-reports/" + rejected().at("/0/id") + "/dismiss", "", Shop.operator());
  }

  private JsonNode backlog() {
    return shop.get("/shop-outbox").json();
  }

  private JsonNode rejected() {
    return shop.get("/rejected-reports?orderNumber=" + number).json().get("reports");
  }
}
