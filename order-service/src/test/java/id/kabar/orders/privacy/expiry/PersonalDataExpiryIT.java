package id.kabar.orders.privacy.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.order.history.OrderEvents;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

@WholeService
@TestPropertySource(properties = "orders.personal-data.retention=365d")
@Tag("slow")
class PersonalDataExpiryIT {

  private static final String EXPIRED = "expired@kabar.invalid";
  private static final String ERASED = "erased@kabar.invalid";

  /** Every personal field has the word "private". */
  private static final String ORDER =
      """
      {'orderNumber': 'N-1', 'customerEmail': 'private@example.com', 'customerName': 'Ani Private', 'totalAmount': 900,
       'items': [{'name': 'private tea', 'quantity': 1, 'unitAmount': 900}], 'data': {'street': 'Private Road'} %s}""";

  private static final String TRACKED =
      "{'orderNumber': 'N-1', 'reference': 'P1', 'carrier': 'Private Post', 'trackingNumber': 'PRIVATE1'}";
  private static final String UNTRACKED = "{'orderNumber': 'N-1', 'reference': 'P2'}";
  private static final String TRACKING =
      "{'orderNumber': 'N-1', 'reference': 'P2', 'trackingNumber': 'PRIVATE2'}";
  private static final String REFUND =
      "{'orderNumber': 'N-1', 'reference': '%s', 'amount': 100, 'reason': 'private reason'}";
  private static final String EMAIL =
      "{'kind': 'note', 'key': '%s', 'to': '%s@example.com', 'data': {'a': 'private'} %s}";
  private static final String OF_ORDER = ", 'orderNumber': 'N-1'";

  @Autowired Shop shop;
  @Autowired PersonalDataExpiry expiry;
  @Autowired ExpiryDiagnostic doctor;
  @Autowired PersonalDataSettings settings;
  @Autowired JdbcClient jdbc;
  @Autowired TransactionTemplate transaction;
  @Autowired RecoveryState recovery;
  @Autowired OrderEvents events;

  @BeforeEach
  void empty() {
    shop.sql()
        .execute(
            """
            delete from orders; delete from email_request; delete from latest_correction; delete from outbox_event;
            delete from rejected_report; delete from outbox_audit; delete from erased_order; delete from idempotent_answer""");
  }

  @Test
  void noTableKeepsPersonalDataAndNothingIsListedAsErased() {
    String id = pay("").text("id");
    shop.report("/shipments", TRACKED);
    shop.report("/shipments", UNTRACKED);
    shop.report("/shipments", TRACKING);
    shop.report("/refunds", REFUND, "R1");
    shop.report("/emails", EMAIL, 1, "private-staff", OF_ORDER);
    String email =
        shop.report("/emails", EMAIL, 2, "private", ", 'customerEmail': 'private2@example.com'")
            .text("id");
    shop.report("/emails/" + email + "/recipients", "{'to': 'private3@example.com'}");
    shop.report(
        "/corrections",
        "{'orderNumber': 'N-1', 'customerEmail': 'private4@example.com', 'reason': 'private', 'requestedBy': 'private@example.com'}");
    assertThat(tablesWithPersonalData())
        .contains("orders", "shipment", "tracking_update", "refund", "address_correction")
        .contains("email_request", "email_redirect");

    expireAfter(366);

    assertThat(tablesWithPersonalData()).isEmpty();
    assertThat(shop.get("/corrected-orders").json().get("erasedOrderIds")).isEmpty();
    assertThat(shop.get("/orders/" + id).text("customerEmail")).isEqualTo(EXPIRED);
    assertThat(shop.get("/orders/" + id).text("dataExpiredAt")).isNotEmpty();
    assertThat(shop.get("/emails/" + email).text("to")).isEqualTo(EXPIRED);
    assertThat(shop.get("/emails/" + email).text("dataExpiredAt")).isNotEmpty();
    assertThat(recipientsOfEvents(id)).hasSize(6).containsOnly(EXPIRED);
    assertThat(shop.report("/emails/" + email + "/recipients", "{'to': 'a@example.com'}").type())
        .isEqualTo("customer-data-expired");
  }

  @Test
  void eachKindOfRecordStartsThePeriodAgain() {
    String id = place("").text("id");
    List<Runnable> records =
        List.of(
            () -> place(", 'revision': 2"),
            () -> pay(", 'paidAt': '2020-01-01T00:00:00Z', 'notify': false"),
            () -> shop.report("/refunds", REFUND, "R1"),
            () -> correct("private"), // to the same address
            () -> shop.report("/cancellations", "{'orderNumber': 'N-1', 'notify': false}"));
    expireAfter(364);
    for (Runnable record : records) {
      record.run();
      expireAfter(364);
      assertThat(addressOf(id)).as("record %d", records.indexOf(record)).isNotEqualTo(EXPIRED);
    }

    expireAfter(2);

    assertThat(addressOf(id)).isEqualTo(EXPIRED);
  }

  @Test
  void repeatedReportsSendAndStoreNothing() {
    String id = pay("").text("id");
    List<List<String>> reports =
        List.of(
            List.of("/shipments", TRACKED),
            List.of("/shipments", UNTRACKED),
            List.of("/shipments", TRACKING),
            List.of("/refunds", REFUND.formatted("R1")),
            List.of("/emails", EMAIL.formatted(1, "private", ", 'locale': 'id'")),
            List.of("/emails", EMAIL.formatted(2, "private-staff", OF_ORDER)),
            List.of(
                "/emails",
                "{'kind': 'note', 'key': 3, 'to': 'private@example.com'" + OF_ORDER + "}"),
            List.of("/payments", ORDER.formatted("")),
            List.of("/payments", ORDER.formatted(", 'revision': 7")));
    reports.forEach(it -> shop.report(it.getFirst(), it.getLast()));
    expireAfter(366);

    for (List<String> report : reports) {
      Response repeated = shop.report(report.getFirst(), report.getLast());
      assertThat(repeated.status()).as("%s: %s", report, repeated.body()).isEqualTo(200);
      assertThat(repeated.body()).doesNotContain("warnings");
    }
    assertThat(tablesWithPersonalData()).isEmpty();

    correct("new");
    reports.forEach(
        it -> assertThat(shop.report(it.getFirst(), it.getLast()).status()).isEqualTo(200));
    assertThat(shop.eventsOf(id)).isZero();
  }

  @Test
  void reportWithoutAnEmailIsRecordedWithoutItsPersonalFields() {
    String id = place("").text("id");
    expireAfter(366);

    place(", 'revision': 2, 'customerLocale': 'id'");
    pay(", 'notify': false");

    assertThat(shop.statusOf(id)).isEqualTo("PAID");
    assertThat(shop.get("/orders/" + id).text("customerLocale")).isEqualTo("id");
    assertThat(tablesWithPersonalData()).isEmpty();
  }

  @Test
  void reportWithAnEmailIsRejectedUntilACorrection() {
    String id = pay("").text("id");
    shop.report("/shipments", UNTRACKED);
    expireAfter(366);
    List<List<String>> reports =
        List.of(
            List.of("/refunds", REFUND.formatted("R1")),
            List.of("/shipments", TRACKED),
            List.of("/shipments", TRACKING),
            List.of("/emails", EMAIL.formatted(1, "private", OF_ORDER)),
            List.of("/emails", "{'kind': 'note', 'key': 2" + OF_ORDER + "}"),
            List.of("/cancellations", "{'orderNumber': 'N-1'}"));

    for (List<String> report : reports) {
      Response rejected = underKey(report);
      assertThat(rejected.status()).isEqualTo(409);
      assertThat(rejected.type()).isEqualTo("customer-data-expired");
      assertThat(rejected.text("detail").contains("omit orderNumber"))
          .isEqualTo(report.getFirst().equals("/emails"));
    }
    assertThat(shop.get("/rejected-reports").json().get("reports")).hasSameSizeAs(reports);
    assertThat(shop.get("/orders/" + id).text("refundedAmount")).isEqualTo("0");
    assertThat(tablesWithPersonalData()).isEmpty();

    correct("new");
    reports.forEach(it -> assertThat(underKey(it).status()).as("%s", it).isIn(200, 201));

    assertThat(shop.inOutbox(id, "customerEmail")).hasSize(6).containsOnly("new@example.com");
    assertThat(recipientsOfEvents(id)).startsWith(EXPIRED, EXPIRED, "new@example.com");
    assertThat(shop.get("/orders/" + id).json().get("dataExpiredAt").isNull()).isTrue();
    assertThat(shop.get("/rejected-reports").json().get("reports")).isEmpty();
  }

  @Test
  void paymentAfterACorrectionHasTheEventIdOfTheFirstAddress() {
    String before = shop.inOutbox(pay("").text("id"), "eventId").getFirst();
    empty();
    String id = place("").text("id");
    expireAfter(366);
    assertThat(pay("").type()).isEqualTo("customer-data-expired");
    correct("second");
    expireAfter(366);
    correct("third");

    pay("");

    assertThat(shop.inOutbox(id, "eventId")).containsExactly(before);
    assertThat(shop.payloadOf(id)).contains("third@example.com", "private tea");
  }

  @Test
  void anotherCustomerUnderAnExpiredNumberIsStillRejected() {
    pay("");
    shop.report("/emails", EMAIL, 1, "private", "");
    expireAfter(366);

    assertThat(shop.report("/payments", ORDER.replace("private@", "other@"), "").type())
        .isEqualTo("payment-mismatch");
    assertThat(shop.report("/emails", EMAIL, 1, "other", "").type()).isEqualTo("email-key-reused");
  }

  @Test
  void newEmailIsSentWithoutTheNumberOrToAnotherRecipient() {
    String id = pay("").text("id");
    expireAfter(366);

    String alone = shop.report("/emails", EMAIL, 1, "private", "").text("id");
    shop.report("/emails", EMAIL, 2, "staff", OF_ORDER);

    assertThat(shop.inOutbox(alone, "customerEmail")).containsExactly("private@example.com");
    assertThat(shop.inOutbox(id, "customerEmail")).containsExactly("staff@example.com");
    assertThat(shop.payloadOf(id)).doesNotContain("dataExpiredAt");
    assertThat(recipientsOfEvents(id)).containsExactly(EXPIRED, "staff@example.com");
  }

  @Test
  void erasureFindsANewEmailToStaffAboutAnExpiredOrder() {
    pay("");
    expireAfter(366);
    shop.report(
        "/emails", EMAIL, 1, "staff", OF_ORDER + ", 'customerEmail': 'private@example.com'");

    assertThat(erase("private@example.com").text("emails")).isEqualTo("1");

    assertThat(tablesWithPersonalData()).isEmpty();
  }

  @Test
  void erasedOrderStaysErased() {
    String erased = shop.placeOrder("erased@example.com");
    erase("erased@example.com");
    expireAfter(366);

    assertThat(erase("Expired@kabar.invalid").status()).isEqualTo(400);
    assertThat(addressOf(erased)).isEqualTo(ERASED);
  }

  @Test
  void erasureFindsExpiredOrdersInAnySpellingSoThatNoCorrectionRevivesThem() {
    String numbered = pay("").text("id");
    correct("Private"); // the same mailbox
    String unnumbered = shop.placeOrder("zoë@bücher.example");
    String other = shop.placeOrder("other@example.com");
    expireAfter(366);

    assertThat(erase("private@example.com").text("orderIds/0")).isEqualTo(numbered);
    assertThat(erase("ZOË@xn--bcher-kva.example", true).text("orderIds/0")).isEqualTo(unnumbered);

    assertThat(List.of(numbered, unnumbered, other))
        .map(this::addressOf)
        .containsExactly(ERASED, ERASED, EXPIRED);
    String correction = "{'orderNumber': 'N-1', 'customerEmail': 'private@example.com'}";
    assertThat(shop.report("/corrections", correction).type()).isEqualTo("customer-erased");
    assertThat(erase("private@example.com").text("orders")).as("a repeat").isEqualTo("0");
  }

  /** The expiry computes the digest in Java, and the erasure computes it in SQL. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ani.@example.com    | "ani."@example.com
          "ani"@example.com   | Ani@example.com
          ani.@bücher.example | "ANI."@xn--bcher-kva.example
          ani@straße.example  | ani@Straße.example
          """)
  void erasureComputesTheDigestThatTheExpiryHasStored(String stored, String typed) {
    String report =
        "{\"orderNumber\": \"Nº 1\", \"customerEmail\": \"%s\", \"totalAmount\": 9}"
            .formatted(stored.replace("\"", "\\\""));
    String id = shop.post("/payments", report).text("id");
    expireAfter(366);
    assertThat(addressOf(id)).isEqualTo(EXPIRED);

    erase(typed.replace("\"", "\\\""));

    assertThat(addressOf(id)).isEqualTo(ERASED);
  }

  @ParameterizedTest
  @CsvSource({"true, private", "true, right", "false, private"})
  void expiredOrderWithSeveralAddressesOnlyFormerlyHadEach(boolean correctedFirst, String name) {
    String id = pay("").text("id");
    List<Runnable> steps = List.of(() -> correct("right"), () -> expireAfter(366));
    (correctedFirst ? steps : steps.reversed()).forEach(Runnable::run);
    String address = name + "@example.com";

    assertThat(erase(address).type()).isEqualTo("former-address");

    Response kept = erase(address, true);
    assertThat(kept.text("kept")).isEqualTo("1");
    assertThat(kept.text("keptIds/0")).isEqualTo(id);
    assertThat(addressOf(id)).isNotEqualTo(ERASED);

    assertThat(erase(address, false).json().get("keptIds")).isEmpty();
    assertThat(addressOf(id)).isEqualTo(ERASED);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void orderThatExpiresDuringAnErasureIsErased(boolean formerOnly) {
    String id = pay("").text("id");
    // An erasure updates outbox_audit after its scan, and before it locks the orders.
    shop.sql()
        .execute(
            """
            create function expire_now() returns trigger language plpgsql as $$ begin
              update orders
              set customer_email = 'expired@kabar.invalid', data_expired_at = now(),
                  expired_emails = array[encode(sha256(convert_to(order_number || chr(10) || customer_email, 'UTF8')), 'hex') || '@kabar.invalid']
              where customer_email = 'private@example.com';
              return null;
            end $$;
            create trigger expire_now before update on outbox_audit execute function expire_now()""");
    try {
      assertThat(erase("private@example.com", formerOnly).text("orders")).isEqualTo("1");
    } finally {
      shop.sql().execute("drop function expire_now cascade");
    }

    assertThat(addressOf(id)).isEqualTo(ERASED);
  }

  @Test
  void exportCountsTheExpiredOrdersThatAnErasureWouldFind() {
    pay("");
    correct("right");
    shop.placeOrder("private@example.com");
    shop.placeOrder("private@example.com");
    expireAfter(366);
    String request = "{\"address\": \"private@example.com\", \"list\": \"%s\"}";

    Response orders = shop.post("/erasures/export", request.formatted("orders"), Shop.operator());
    Response emails =
        shop.post("/erasures/export", request.formatted("requestedEmails"), Shop.operator());

    assertThat(List.of(orders, emails))
        .map(it -> it.text("expired") + " " + it.text("notIncluded"))
        .containsExactly("2 1", "0 0");
    assertThat(erase("private@example.com", false).text("orders")).isEqualTo("3");
  }

  @Test
  void unpublishedEventKeepsItsDataWhileOthersExpire() {
    String id = pay("").text("id");
    String email = shop.report("/emails", EMAIL, 1, "private", "").text("id");
    shop.sql()
        .execute(
            """
            insert into orders (id, version, customer_email, total_amount, currency, status, created_at)
            select gen_random_uuid(), 0, n || '@example.com', 1, 'IDR', 'PENDING', now() from generate_series(1, 1200) n""");
    letPass(366);

    expiry.expire();

    assertThat(shop.sql().queryForList("select id::text from expiring_order", String.class))
        .containsExactly(id);
    assertThat(shop.get("/emails/" + email).text("to")).isEqualTo("private@example.com");
  }

  @Test
  void waitsUntilARestoreIsAccepted() {
    String id = pay("").text("id");
    shop.sql()
        .execute(
            "insert into outbox_audit (operator, action, selected, count) values ('test', 'restore', now(), 0)");

    expireAfter(366);
    assertThat(addressOf(id)).isNotEqualTo(EXPIRED);

    recovery.acceptRestore("test");
    expiry.expire();
    assertThat(addressOf(id)).isEqualTo(EXPIRED);
  }

  @Test
  void doctorWarnsOfOverdueOrdersAndEmails() {
    List<Runnable> reports =
        List.of(() -> pay(""), () -> shop.report("/emails", EMAIL, 1, "private", ""));
    for (Runnable report : reports) {
      report.run();
      letPass(364);
      assertThat(doctor.run().toString()).contains("No order or requested email is overdue");
      letPass(2);
      assertThat(doctor.run().toString()).contains("older than orders.personal-data.retention");
      expireAfter(0);
    }
  }

  @Test
  void clockThatIsAheadOnEitherSideExpiresNothingEarly() {
    String id = pay("").text("id");
    expireAfter(300);
    expiryWithClockOffset(100).expire();
    assertThat(addressOf(id)).isNotEqualTo(EXPIRED);

    letPass(100);
    expiryWithClockOffset(-100).expire(); // so the database's clock is ahead
    assertThat(addressOf(id)).isNotEqualTo(EXPIRED);

    expiryWithClockOffset(100).expire();
    correct("new");
    shop.report("/refunds", REFUND, "R1");
    assertThat(recipientsOfEvents(id)).containsExactly(EXPIRED, "new@example.com");
  }

  private PersonalDataExpiry expiryWithClockOffset(int days) {
    Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(days));
    return new PersonalDataExpiry(settings, jdbc, transaction, recovery, events, clock);
  }

  private Response place(String fields) {
    return shop.report("/orders", ORDER, fields);
  }

  @Test
  void expiredOrderReturnsToAReplacedAddressWithoutAKey() {
    String order = pay("").text("id");
    correct("second");
    correct("third");
    expireAfter(366);

    correct("second");

    assertThat(shop.get("/orders/" + order).text("customerEmail")).isEqualTo("second@example.com");
  }

  private Response pay(String fields) {
    return shop.report("/payments", ORDER, fields);
  }

  private void correct(String name) {
    Response corrected =
        shop.report(
            "/corrections", "{'orderNumber': 'N-1', 'customerEmail': '%s@example.com'}", name);
    assertThat(corrected.status()).isIn(200, 201);
  }

  private Response erase(String address) {
    return shop.post("/erasures", "{\"address\": \"" + address + "\"}", Shop.operator());
  }

  private Response erase(String address, boolean formerOnly) {
    String request = "{\"address\": \"%s\", \"formerOnly\": %s}".formatted(address, formerOnly);
    return shop.post("/erasures", request, Shop.operator());
  }

  private Response underKey(List<String> report) {
    return shop.post(
        report.getFirst(),
        report.getLast().replace('\'', '"'),
        "Idempotency-Key",
        "key" + report.hashCode());
  }

  private String addressOf(String id) {
    return shop.get("/orders/" + id).text("customerEmail");
  }

  private List<String> recipientsOfEvents(String id) {
    return shop.get("/orders/" + id + "/events")
        .json()
        .get("events")
        .valueStream()
        .map(it -> it.at("/data/customerEmail").stringValue())
        .toList();
  }

  /** Also publishes the events. */
  private void expireAfter(int days) {
    shop.sql().execute("delete from outbox_event");
    letPass(days);
    expiry.expire();
  }

  private void letPass(int days) {
    shop.sql()
        .queryForList(
            """
            select format('update %I set %s', table_name, string_agg(format('%1$I = %1$I - interval ''%2$s days''', column_name, ?), ', '))
            from information_schema.columns
            where table_schema = 'public' and data_type = 'timestamp with time zone'
              and table_name ~ '^(orders|order_change|address_co.*|refund|shipment|tracking_update|paid_cancellation|email_request)$'
            group by table_name""",
            String.class, days)
        .forEach(shop.sql()::execute);
  }

  private List<String> tablesWithPersonalData() {
    return shop
        .sql()
        .queryForList("select tablename from pg_tables where schemaname = 'public'", String.class)
        .stream()
        .filter(
            table ->
                shop.sql()
                    .queryForObject(
                        "select exists (select from "
                            + table
                            + " t where t::text ilike '%private%')",
                        Boolean.class))
        .toList();
  }
}
