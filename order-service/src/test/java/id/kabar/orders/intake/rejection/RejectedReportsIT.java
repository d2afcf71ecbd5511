package id.kabar.orders.intake.rejection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.report.GivenRows;
import id.kabar.orders.shopoutbox.report.Reports;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;

@WholeService
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
@Tag("sql")
class RejectedReportsIT {

  private static final String PAYMENT =
      "{'orderNumber': '%s', 'customerEmail': 'hidden@example.com', 'totalAmount': %s}";

  @Autowired Shop shop;

  private final String number = "INV/" + UUID.randomUUID();

  @Autowired RejectedReports reports;
  @Autowired Reports rows;

  @Test
  void pruningWithoutItsPrivilegeLogsItsCauseAndItsRecovery(CapturedOutput log) {
    shop.sql().execute("revoke delete on rejected_report from current_user");
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> log.getAll().contains("Task RejectedReports.pruneAndSample failed"));
    } finally {
      shop.sql().execute("grant delete on rejected_report to current_user");
    }

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> log.getAll().contains("Task RejectedReports.pruneAndSample works again"));
    assertThat(log.getAll())
        .containsOnlyOnce("permission denied for table rejected_report")
        .doesNotContain("scheduled task");
    assertThat(shop.manage("/actuator/prometheus").body()).contains("orders_tasks_failing 0.0");
    assertThat(shop.get("/shop-outbox").body()).contains("\"failingTasks\":[]");
  }

  @Test
  void rejectedPaymentIsLoggedAndKeptWithoutPersonalDataUntilItSucceeds(CapturedOutput log) {
    String invalid = PAYMENT.formatted(number, "-1, 'hidden@example.com': 1").replace('\'', '"');
    shop.post("/payments", invalid);
    shop.post("/payments", invalid, "Idempotency-Key", number); // its transaction is rolled back

    assertThat(open())
        .singleElement()
        .asString()
        .contains("\"attempts\":2", "totalAmount must be at least 0");
    assertThat(log.getAll())
        .contains("Rejected the payment report of order " + number)
        .doesNotContain("hidden");
    assertThat(shop.database().columnsWith("hidden"))
        .noneMatch(column -> column.contains("rejected_report"));

    shop.report("/payments", PAYMENT, number, 1);
    assertThat(open()).isEmpty();
  }

  @Test
  void shipmentIsResolvedOnlyByItsOwnReferenceWhicheverRouteReportsIt() {
    shop.report("/shipments", "{'orderNumber': '%s', 'reference': 'A'}", number);
    String id = shop.report("/payments", PAYMENT, number, 1).text("id");
    shop.report(
        "/orders/" + id + "/shipments", "{'reference': 'B', 'customerEmail': 'other@example.com'}");
    assertThat(
            shop.get("/orders/" + id + "/events")
                .json()
                .get("rejectedReports")
                .findValuesAsString("status"))
        .containsExactly("409", "404");

    shop.report("/orders/" + id + "/shipments", "{'reference': 'A'}");
    assertThat(open().findValuesAsString("reference")).containsExactly("B");

    shop.report("/shipments", "{'orderNumber': '%s', 'reference': 'B'}", number);
    assertThat(open()).isEmpty();
  }

  @Test
  void retryOfOneStoreDoesNotResolveThePaymentOfAnother() {
    shop.report("/payments", PAYMENT, number, 1);
    shop.report("/payments", PAYMENT, number, 2);
    shop.report("/payments", PAYMENT, number, 1);
    assertThat(open()).isEmpty();

    shop.report("/payments", PAYMENT.replace("hidden", "other"), number, 1);
    shop.report("/payments", PAYMENT, number, 1);

    assertThat(open().findValuesAsString("type"))
        .singleElement()
        .asString()
        .endsWith("payment-mismatch");
  }

  @Test
  void emailIsKeptWithoutPersonalDataAndResolvedByItsKindAndKey(CapturedOutput log) {
    String email = "{'kind': '%s', 'key': '%s', %s}";
    String to = "'to': 'hidden@example.com'";
    String file =
        ", 'attachments': [{'name': 'hidden.pdf', 'contentType': 'hidden', 'content': '?'}]";
    shop.report("/emails", email, "Notice", number, to + file);
    shop.report("/emails", email, "notice", number, "'orderNumber': 'unknown-order'");
    shop.report("/emails", email, "no kind!", number, to);
    assertThat(openEmails()).containsExactly("/" + number, "notice/" + number, "notice/" + number);
    assertThat(shop.get("/rejected-reports").body() + log.getAll()).doesNotContain("hidden");

    shop.report("/emails", email, "notice", number + "-other", to);
    assertThat(openEmails()).hasSize(3);
    shop.report("/emails", email, "notice", number, to);
    assertThat(openEmails()).isEmpty();
  }

  @Test
  void invalidKindIsNotResolvedByARepeatOrByAnotherKind() {
    String email = "{'kind': '%s', 'key': '%s', 'to': 'ani@example.com'}";
    shop.report("/emails", email, "invoice", number);
    shop.report("/emails", email, "Ready for pickup", number);
    shop.report("/emails", email, "?", number);

    shop.report("/emails", email, "invoice", number);
    assertThat(openEmails()).hasSize(2);
    shop.report("/emails", email, "reminder", number);
    assertThat(openEmails()).containsExactly("ready for pickup/" + number);
    shop.report("/emails", email, "ready_for-pickup", number);
    assertThat(openEmails()).isEmpty();
  }

  @Test
  void repeatedEmailDoesNotResolveAnotherWithItsKey() {
    String email = "{'kind': 'notice', 'key': '%s', 'to': '%s'}";
    shop.report("/emails", email, number, "first@example.com");
    shop.report("/emails", email, number, "first");
    shop.report("/emails", email, number, "first@example.com");
    assertThat(openEmails()).isEmpty();

    shop.report("/emails", email, number, "second@example.com");
    shop.report("/emails", email, number, "first@example.com");

    assertThat(openEmails()).containsExactly("notice/" + number);
  }

  @Test
  void malformedAndOversizedReportsAreKept() {
    shop.report("/refunds", "{'orderNumber': '%s', 'amount': 1,,", number);
    shop.post("/shipments", " ".repeat(512 * 1024 + 1));

    assertThat(open().findValuesAsString("type"))
        .singleElement()
        .asString()
        .endsWith("malformed-json");
    assertThat(shop.get("/rejected-reports").text("reports/0/type")).endsWith("body-too-large");
  }

  @Test
  void rejectionUnderAnIdempotencyKeyIsKeptAlthoughItsResponseIsNot() {
    String invalid = PAYMENT.replace('\'', '"').formatted(number, -1);

    assertThat(shop.post("/payments", invalid, "Idempotency-Key", number).status()).isEqualTo(400);
    assertThat(open().findValuesAsString("kind")).containsExactly("payment");

    String valid = invalid.replace("-1}", "1}");
    assertThat(shop.post("/payments", valid, "Idempotency-Key", number).status()).isEqualTo(201);
    assertThat(open()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST   | //payments            |                          | payment | two slashes
          POST   | /payments/            |                          | payment | ends in a slash
          POST   | /hidden/v1/payments   |                          | payment | base URL
          POST   | /Payment              |                          | payment | base URL
          POST   | /hidden@example.com   |                          | unknown | base URL
          POST   | /                     |                          | unknown | base URL
          PUT    | /payments             |                          | payment | POST
          hidden | /payments             |                          | payment | POST
          PUT    | /payments/            |                          | payment | ends in a slash
          POST   | /payments             | Accept hidden/html       | payment | Accept: application/json
          POST   | /payments             | Content-Type text/hidden | payment | Content-Type: application/json
          POST   | /payments             | Content-Type hidden      | payment | Content-Type: application/json
          """)
  void misdirectedPaymentNamesTheCauseAndIsKeptUntilItSucceeds(
      String method,
      String path,
      @Nullable String header,
      String kind,
      String cause,
      CapturedOutput log) {
    String payment = PAYMENT.replace('\'', '"').formatted(number, 1);
    var request =
        shop.request(shop.port(), path)
            .headers("Content-Type", "application/json", "Idempotency-Key", number)
            .method(method, BodyPublishers.ofString(payment));
    if (header != null) {
      request.setHeader(header.split(" ", 2)[0], header.split(" ", 2)[1]);
    }

    assertThat(List.of(shop.send(request), shop.send(request)))
        .allSatisfy(it -> assertThat(it.text("detail")).contains(cause));

    assertThat(open()).singleElement().asString().contains("\"attempts\":2", cause);
    assertThat(open().findValuesAsString("kind")).containsExactly(kind);
    assertThat(
            open() + log.getOut().lines().filter(it -> it.contains(" WARN ")).toList().toString())
        .doesNotContain("hidden");
    assertThat(shop.post("/payments", payment, "Idempotency-Key", number).status()).isEqualTo(201);
    assertThat(open()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          /refunds             | 'reference': 'R', 'amount': 1
          /orders/ID/refunds   | 'reference': 'R', 'amount': 1
          /shipments           | 'reference': 'P'
          /orders/ID/shipments | 'reference': 'P'
          /cancellations       | 'notify': true
          /emails              | 'kind': 'notice', 'key': '%1$s'
          """)
  void everyMisdirectedReportIsResolvedByItsRepetition(String route, String fields) {
    String path = route.replace("ID", shop.report("/payments", PAYMENT, number, 1).text("id"));
    String body = ("{'orderNumber': '%1$s', " + fields + "}").replace('\'', '"').formatted(number);

    assertThat(shop.post("/" + path, body).status()).isEqualTo(404);
    assertThat(shop.post(path + "/", body).status()).isEqualTo(404);
    assertThat(shop.post("/hook", body).status()).isEqualTo(404);
    assertThat(shop.post(path, body, "Accept", "text/html").status()).isEqualTo(406);

    assertThat(open().findValues("attempts").stream().mapToInt(JsonNode::asInt).sum()).isEqualTo(4);
    assertThat(shop.post(path, body).status()).isLessThan(300);
    assertThat(open()).isEmpty();
  }

  @Test
  void reportToAnUnknownPathIsNotResolvedByAnotherReportOfItsOrder() {
    shop.report("/hook", PAYMENT, number, 1);
    shop.report("/hook", "{'orderNumber': '%s', 'reference': 'A'}", number);

    shop.report("/payments", PAYMENT, number, 1);
    shop.report("/shipments", "{'orderNumber': '%s', 'reference': 'B'}", number);

    assertThat(open().findValuesAsString("reference")).containsExactly("A");
  }

  @Test
  void repeatedPaymentDoesNotResolveACancellationThatWentToAnUnknownPath() {
    shop.report("/payments", PAYMENT, number, 1);
    shop.report("/cancel", "{'orderNumber': '%s'}", number);

    shop.report("/payments", PAYMENT, number, 1);

    assertThat(open().findValuesAsString("kind")).containsExactly("unknown");
  }

  @Test
  void reportToAnUnknownPathOfAnOrderIsKeptUntilItSucceeds() {
    String order = "/orders/" + shop.report("/payments", PAYMENT, number, 1).text("id");
    String parcel = "{'reference': 'P'}";

    assertThat(shop.report(order + "/ship", parcel).status()).isEqualTo(404);

    assertThat(open().findValuesAsString("kind")).containsExactly("unknown");
    shop.report(order + "/shipments", parcel);
    assertThat(open()).isEmpty();
  }

  @Test
  void misdirectedEmailWithALargeFileIsRejectedForItsPath() {
    String email =
        "{'orderNumber': '%s', 'kind': 'a', 'key': '%1$s', 'attachments': [{'name': 'a.txt', 'contentType': 'text/plain', 'content': '%s'}]}";

    assertThat(shop.report("//emails", email, number, "YWFh".repeat(200_000)).text("detail"))
        .contains("two slashes");
    assertThat(open()).hasSize(1);
  }

  @Test
  void postThatARedirectTurnedIntoGetIsKept() {
    assertThat(shop.get("/cancellations").text("detail")).contains("POST", "redirect");

    assertThat(shop.get("/rejected-reports").json().at("/reports/0"))
        .asString()
        .contains("cancellation", "method-not-allowed");
  }

  @Test
  void misdirectedRequestsThatAreNoReportsAreNotKept() {
    String before = shop.get("/rejected-reports").text("open");

    shop.report("//orders", PAYMENT, number, 1);
    shop.report("/corrections/", PAYMENT, number, 1);
    shop.post("/hook", "{}");
    shop.get("/emails/");
    shop.get("/emails", "Accept", "text/html");

    assertThat(shop.get("/rejected-reports").text("open")).isEqualTo(before);
  }

  @Test
  void requestsThatCostNoEmailAreNotKept() {
    shop.report("/orders", PAYMENT, number, -1);
    String id = shop.report("/payments", PAYMENT, number, 1).text("id");

    assertThat(shop.pay(id).status()).isEqualTo(409);
    assertThat(open()).isEmpty();
  }

  @Test
  void onlyAnOperatorDismissesAReport() {
    shop.report("/orders", PAYMENT, number, "-1, 'payLater': true");
    String path = "/rejected-reports/" + open().get(0).get("id") + "/dismiss";

    assertThat(shop.post(path, "").status()).isEqualTo(401);
    assertThat(shop.post(path, "", Shop.operator()).text("kind")).isEqualTo("confirmation");
    assertThat(shop.post(path, "", Shop.operator()).status()).isEqualTo(404);
    assertThat(open()).isEmpty();
  }

  @Test
  void disputeOfAFailedRowOutlastsTheRetentionAndLosesItsDigestInAnErasure() {
    String other = UUID.randomUUID() + "@example.com";
    shop.report("/payments", PAYMENT, number, 1);
    String row = "2@" + GivenRows.unusedTime();
    String payment = PAYMENT.replace('\'', '"').replace("hidden@example.com", other);
    rows.apply(
        "payment",
        payment.formatted(number, 1).getBytes(UTF_8),
        GivenRows.withKey(row),
        Duration.ZERO);
    shop.sql().update("update rejected_report set last_at = now() - interval '31 days'");

    reports.pruneAndSample();
    assertThat(reports.disputesOf(number)).singleElement().matches(Optional::isPresent);

    shop.post("/erasures", "{\"address\": \"" + other + "\"}", Shop.operator());
    assertThat(reports.disputesOf(number)).containsExactly(Optional.empty());

    rows.dismiss(RowKey.parse(row));
    assertThat(reports.disputesOf(number)).isEmpty();
  }

  @Test
  void reportsAreBoundedInAgeAndNumberAndCounted() {
    shop.sql()
        .update("delete from rejected_report"); // the disputes of other tests are never pruned
    shop.report("/payments", PAYMENT, number, -1);
    shop.sql().update("update rejected_report set last_at = now() - interval '31 days'");
    reports.pruneAndSample();
    assertThat(open()).isEmpty();

    shop.sql()
        .update(
            "insert into rejected_report (kind, order_number, problem) select 'payment', n::text, '{}' from generate_series(1, 10010) n");
    try {
      reports.pruneAndSample();
      await()
          .untilAsserted(
              () ->
                  assertThat(shop.manage("/actuator/prometheus").body())
                      .contains("orders_rejected_reports 10000.0"));
    } finally {
      shop.sql().update("delete from rejected_report");
    }
  }

  private List<String> openEmails() {
    return shop.get("/rejected-reports").json().findValuesAsString("reference").stream()
        .filter(reference -> reference.endsWith(number))
        .toList();
  }

  private JsonNode open() {
    return shop.get("/rejected-reports?orderNumber=" + number).json().get("reports");
  }
}
