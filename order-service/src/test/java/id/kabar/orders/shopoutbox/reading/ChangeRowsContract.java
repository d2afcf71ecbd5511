package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

/**
 * Requested corrections and erasures as rows, on every supported database. The tests take the
 * reader's steps themselves, and restore all tables of Kabar's database.
 */
@WholeService
@DirtiesContext
abstract class ChangeRowsContract {

  private static final String ERASED = "erased@kabar.invalid";

  private static final String EACH_TABLE =
      """
      do $$
      declare
        relation text;
        columns text;
      begin
        set local session_replication_role = replica;
        for relation, columns in
          select relname, string_agg(quote_ident(attname), ', ')
          from pg_class join pg_attribute on attrelid = pg_class.oid
          where relnamespace = 'public'::regnamespace and relkind = 'r' and attnum > 0 and not attisdropped and attgenerated = ''
          group by relname
        loop
          execute format('%s', relation, columns);
        end loop;
        %s
      end $$
      """;

  @Autowired private Shop api;
  @Autowired private Database orders;
  @Autowired private ShopOutboxSettings settings;
  @Autowired private ShopOutboxReader reader;
  @Autowired private ShopOutboxDiagnostic doctor;
  @Autowired private ChangeRows changes;
  @Autowired private RowErasures erasures;

  private final String prefix = UUID.randomUUID() + "-";
  private ShopConnection connection;

  abstract String script();

  abstract Database shop();

  abstract void administer(String sql);

  static void connect(DynamicPropertyRegistry properties, Database kabar) {
    properties.add("orders.shop-outbox.url", ShopOutboxContract.settings(kabar)::url);
    properties.add("orders.shop-outbox.username", kabar::user);
    properties.add("orders.shop-outbox.password", kabar::password);
  }

  @BeforeEach
  void createTable() throws IOException {
    reader.stop();
    administer("drop table if exists kabar_outbox");
    shop().execute(Files.readString(Path.of("../examples/sql", script())));
    administer("grant select, insert, update, delete on kabar_outbox to " + settings.username());
    orders.execute(
        "delete from shop_change; delete from outbox_audit; update row_comparison set untraced_at = null");
    connection = new ShopConnection(settings);
    drain();
    keepHouse();
  }

  /** An erasure needs another pass if the reader has marked one of its rows meanwhile. */
  @AfterEach
  void disconnect() {
    erasures.finish(connection);
    connection.close();
  }

  @Test
  void erasureBecomesADoneRowWithoutPersonalData() {
    pay("A", "ani");
    String event = event("A");

    erase("ani", false);

    assertThat(column("concat_ws(' ', type, status, error)"))
        .containsExactly("payment done erased", "kabar-erasure done recorded");
    assertThat(column("payload").getLast())
        .contains(prefix + "A", event, "\"former_only\":false")
        .doesNotContain("ani@", "operator");
    assertThat(view().get("keepsChanges").asBoolean()).isTrue();
  }

  @Test
  void erasureIsRepeatedAfterEachLossAndSparesLaterOrders() {
    pay("A", "ani");
    insert("email", "{'kind': 'notice', 'key': '#E', 'to': '#ani@example.com'}");
    drain();
    backUp();
    erase("ani", false);
    int before = view().at("/recovered/erasures").asInt();

    for (int loss = 1; loss <= 2; loss++) {
      restore();
      assertThat(address("A")).isEqualTo("ani");
      assertThat(list().get("recovering").asBoolean()).isTrue();
      api.post("/payments", payment("later", "ani"));

      drain();

      assertThat(address("A")).isEqualTo(ERASED);
      assertThat(address("later")).isEqualTo("ani");
      assertThat(orders.texts(json("select recipient from email_request where key = $$#E$$")))
          .containsExactly(ERASED);
      assertThat(list().get("erasedEventIds").toString()).contains(event("A"));
      assertThat(list().get("recovering").asBoolean()).isFalse();
      assertThat(view().at("/recovered/erasures").asInt()).isEqualTo(before + loss);
      assertThat(column("type")).containsExactly("payment", "email", "kabar-erasure");
      awaitErasures();
    }
  }

  @Test
  void erasureBlocksALostOrderIfTheAddressMatches() {
    backUp();
    pay("A", "ani");
    pay("reused", "ani");
    insert("email", "{'kind': 'notice', 'key': '#E', 'to': '#ani@example.com'}");
    drain();
    String event = event("A");
    String email = orders.texts(json("select id from email_request where key = $$#E$$")).getFirst();
    erase("ani", false);
    restore();
    insert("payment", payment("A", "ani").replace(": 100", ": 200, 'customerName': '#Ani Wijaya'"));
    insert("payment", payment("reused", "budi"));

    drain();

    assertThat(address("A")).isEqualTo(ERASED);
    assertThat(address("reused")).isEqualTo("budi");
    assertThat(list().get("erasedEventIds").toString()).contains(event, event("A"));
    assertThat(list().get("erasedOrderIds").toString()).contains(email);
    assertThat(orders.columnsWith(prefix + "ani")).isEmpty();
    assertThat(orders.columnsWith(prefix + "Ani")).isEmpty();
    assertThat(column("payload").toString()).doesNotContain("ani@");
  }

  @Test
  void erasureOfTheCorrectedAddressIsRepeatedWithoutTheCorrection() {
    pay("A", "typo");
    String unnumbered =
        api.post("/orders", payment("", "typo").replace(json("'#'"), "null")).text("id");
    backUp();
    correct("A", "ani");
    api.post(
        "/orders/" + unnumbered + "/corrections", json("{'customerEmail': '#ani@example.com'}"));
    drain();
    erase("typo", false);
    assertThat(column("payload").toString()).doesNotContain("example.com");
    restore();

    drain();

    assertThat(address("A")).isEqualTo(ERASED);
    assertThat(orders.columnsWith(prefix + "typo")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void erasureOfAFormerAddressIsRepeatedAsSuch(boolean orderIsInTheBackup) {
    backUp();
    pay("A", "stranger");
    pay("own", "stranger");
    if (orderIsInTheBackup) {
      backUp();
    }
    String event = event("A");
    correct("A", "ani");
    erase("stranger", true);
    restore();
    insert(
        "shipment",
        "{'orderNumber': '#A', 'reference': 'S', 'customerEmail': '#stranger@example.com'}");

    drain();

    assertThat(address("A")).isEqualTo("ani");
    assertThat(column("status")).containsOnly("done");
    assertThat(orders.columnsWith(prefix + "stranger")).isEmpty();
    assertThat(list().get("erasedFormerAddresses").toString()).contains(event, "salt", "digest");
    assertThat(list().get("erasedEventIds").toString()).doesNotContain(event);
  }

  @Test
  void correctionsAreRepeatedInTheirOrderAndBeforeNewRows() {
    pay("A", "typo");
    String unnumbered =
        api.post("/orders", payment("", "typo").replace(json("'#'"), "null")).text("id");
    backUp();
    pay("B", "typo");
    api.post("/corrections", correction("A", "second"));
    api.post(
        "/orders/" + unnumbered + "/corrections", json("{'customerEmail': '#ani@example.com'}"));
    correct("A", "ani");
    correct("B", "zoë");
    JsonNode before = view().get("recovered");
    restore();
    insert("shipment", "{'orderNumber': '#B', 'reference': 'S'}");

    drain();

    assertThat(List.of(address("A"), address("B"))).containsExactly("ani", "zoë");
    assertThat(api.get("/orders/" + unnumbered).text("customerEmail")).contains("ani@");
    assertThat(
            orders
                .texts(
                    json(
                        "select payload ->> $$customerEmail$$ from outbox_event where payload ->> $$orderNumber$$ = $$#B$$ order by position"))
                .getLast())
        .contains("zoë@");
    assertThat(list().get("eventIds").toString()).contains(event("A"), event("B"));
    assertThat(view().at("/recovered/corrections").asInt())
        .isEqualTo(before.get("corrections").asInt() + 4);
    assertThat(view().at("/recovered/reports").asInt())
        .isEqualTo(before.get("reports").asInt() + 1);
    assertThat(column("type")).filteredOn("kabar-correction"::equals).hasSize(4);
  }

  @Test
  void correctionThatIsWrittenLateKeepsItsPosition() {
    pay("A", "typo");
    pay("B", "typo");
    backUp();
    insert("correction", correction("B", "outranked"));
    api.post("/corrections", correction("A", "outranked"));
    api.post("/corrections", correction("B", "ani"));
    insert("correction", correction("A", "ani"));
    drain();
    assertThat(column("type")).endsWith("correction", "kabar-correction", "kabar-correction");
    restore();

    drain();

    assertThat(List.of(address("A"), address("B"))).containsOnly("ani");
  }

  @Test
  void repeatedCorrectionYieldsToOneThatFollowedTheRestore() {
    pay("A", "typo");
    backUp();
    correct("A", "outranked");
    restore();
    api.post("/corrections", correction("A", "ani"));

    drain();

    assertThat(address("A")).isEqualTo("ani");
  }

  @Test
  void failedRowThatWasRetriedWithAnotherAddressStaysTheNewest() {
    pay("A", "typo");
    insert("correction", correction("A", "not valid"));
    drain();
    backUp();
    correct("A", "outranked");
    api.post("/shop-outbox/2/retry", correction("A", "ani"), Shop.operator());
    drain();
    assertThat(address("A")).isEqualTo("ani");
    restore();

    drain();

    assertThat(address("A")).isEqualTo("ani");
  }

  @Test
  void unreachableShopBlocksNoChangeAndGetsItsRowLater() {
    pay("A", "typo");
    pay("B", "budi");
    backUp();
    administer("alter table kabar_outbox rename to away");
    assertThat(api.post("/corrections", correction("A", "ani")).status()).isEqualTo(201);
    assertThat(api.post("/corrections", correction("B", "gone")).status()).isEqualTo(201);
    assertThat(requestErasure("gone", false).text("orders")).isEqualTo("1");
    reader.writeChanges(connection);
    assertThat(view().get("keepsChanges").asBoolean()).isFalse();
    assertThat(list().get("recovering").asBoolean()).isFalse();
    assertThat(orders.columnsWith(prefix + "gone")).isEmpty();
    administer("alter table away rename to kabar_outbox");

    drain();

    assertThat(column("type")).endsWith("payment", "kabar-correction", "kabar-erasure");
    restore();
    drain();
    assertThat(List.of(address("A"), address("B"))).containsExactly("ani", ERASED);
  }

  @Test
  void housekeepingFinishesAPendingErasure() {
    pay("A", "ani");
    administer("alter table kabar_outbox rename to away");
    assertThat(requestErasure("ani", false).text("orders")).isEqualTo("1");
    administer("alter table away rename to kabar_outbox");
    assertThat(column("payload").toString()).contains("ani@");

    keepHouse();

    awaitErasures();
    assertThat(column("payload").toString()).doesNotContain("ani@");
  }

  @Test
  void backupDuringARecoveryKeepsWhatIsYetToBeRepeated() {
    backUp();
    pay("A", "typo");
    correct("A", "ani");
    restore();
    reader.poll(connection);
    assertThat(address("A")).isEqualTo("typo");
    assertThat(list().get("recovering").asBoolean()).isTrue();
    backUp();
    restore();

    drain();

    assertThat(address("A")).isEqualTo("ani");
  }

  @Test
  void restartRepeatsNothingAndHoldsNoEmail() {
    pay("A", "typo");
    correct("A", "ani");
    JsonNode before = view().get("recovered");
    backUp();
    restore();
    orders.execute("delete from outbox_audit");

    assertThat(list().get("recovering").asBoolean()).isFalse();
    drain();
    assertThat(view().get("recovered")).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "'{'", "'{}'"})
  void changeWithoutAUsablePayloadLeavesTheRestoreUnchecked(String payload) {
    pay("A", "typo");
    pay("B", "budi");
    backUp();
    correct("A", "ani");
    erase("budi", false);
    shop().execute("update kabar_outbox set payload = " + payload + " where error = 'recorded'");
    restore();
    insert("payment", payment("new", "citra"));

    drain();

    assertThat(column("status")).containsOnly("done");
    assertThat(view().hasNonNull("unchecked")).isTrue();
    assertThat(list().get("recovering").asBoolean()).isFalse();
  }

  @Test
  void lostCorrectionWithoutItsPayloadLeavesTheAddressInDoubt() {
    pay("A", "typo");
    backUp();
    correct("A", "ani");
    shop().execute("update kabar_outbox set payload = null where error = 'recorded'");
    String inDoubt = "cardinality(failed_corrections(order_number))";

    restore();
    drain();
    assertThat(ofOrder(inDoubt, "A")).isEqualTo("1");

    correct("A", "ani");
    assertThat(ofOrder(inDoubt, "A")).isEqualTo("0");
  }

  @Test
  void disputeOfAFailedRowOutlastsARestore() {
    pay("A", "ani");
    backUp();
    pay("A", "citra");

    restore();
    insert("shipment", "{'orderNumber': '#A', 'reference': 'S'}");
    drain();

    assertThat(column("status")).containsExactly("done", "failed", "failed");
  }

  @Test
  void rowsLoseTheirPayloadsAndAreDeletedLikeOthers() {
    pay("A", "typo");
    pay("B", "budi");
    correct("A", "ani");
    erase("budi", false);

    shop().execute("update kabar_outbox set due_ms = due_ms - 2 * 86400000 - 1");
    ReflectionTestUtils.setField(ReflectionTestUtils.getField(reader, "withPayload"), "due", 0L);
    keepHouse();
    assertThat(column("payload")).hasSize(4).containsOnlyNulls();

    shop().execute("update kabar_outbox set due_ms = due_ms - 5 * 86400000");
    keepHouse();
    assertThat(column("id")).isEmpty();
  }

  @Test
  void rowsOfTheseTypesFailIfTheShopInsertsThem() {
    pay("A", "typo");
    pay("B", "budi");
    backUp();
    correct("A", "stranger");
    erase("budi", false);
    shop()
        .execute(
            "insert into kabar_outbox (type, payload) select type, payload from kabar_outbox where error = 'recorded'");
    shop().execute("delete from kabar_outbox where error = 'recorded'");
    restore();

    drain();

    assertThat(column("error").subList(2, 4)).allMatch(it -> it.contains("type must be one of"));
    assertThat(List.of(address("A"), address("B"))).containsExactly("typo", "budi");
  }

  @Test
  void withoutTheRightToInsertNothingWaitsAndDoctorPrintsTheStatement() {
    administer("revoke insert on kabar_outbox from " + settings.username());
    pay("A", "typo");
    keepHouse();
    backUp();
    correct("A", "ani");
    assertThat(address("A")).isEqualTo("ani");
    assertThat(column("type")).containsExactly("payment");
    assertThat(view().get("keepsChanges").asBoolean()).isFalse();
    restore();
    assertThat(list().get("recovering").asBoolean()).isFalse();
    drain();
    api.post("/corrections", correction("A", "budi"));

    administer(doctor.run().toString().replaceFirst("(?s).*(grant insert [^,]+).*", "$1"));
    keepHouse();
    drain();

    assertThat(doctor.run().toString()).doesNotContain("grant insert");
    assertThat(column("type")).containsExactly("payment", "kabar-correction");
    assertThat(view().get("keepsChanges").asBoolean()).as("the first is lost").isFalse();
  }

  @Test
  void rejectedInsertStopsNoReadingAndCountsAsNotKept() {
    administer("alter table kabar_outbox add constraint own check (type not like 'kabar%')");
    pay("A", "typo");
    correct("A", "ani");
    orders.execute("update shop_change set created_at = now() - interval '2 minutes'");
    changes.check(connection);
    pay("B", "budi");

    assertThat(column("status")).containsExactly("done", "done");
    assertThat(orders.texts("select changes_kept_since from row_comparison")).containsOnlyNulls();
  }

  private void drain() {
    for (int polls = 0; reader.poll(connection).isZero(); polls++) {
      assertThat(polls).as("polls").isLessThan(100);
    }
    reader.writeChanges(connection);
  }

  private void keepHouse() {
    ReflectionTestUtils.setField(reader, "nextHousekeeping", System.nanoTime());
    ReflectionTestUtils.invokeMethod(reader, "keepHouse", connection);
  }

  private void backUp() {
    asSuperuser("drop schema if exists backup cascade; create schema backup");
    asSuperuser(EACH_TABLE.formatted("create table backup.%1$I as table %1$I", ""));
  }

  /** Truncating gives a table a new file, as a restore does. */
  private void restore() {
    asSuperuser(
        "truncate applied_row; "
            + EACH_TABLE.formatted(
                "delete from %1$I; insert into %1$I (%2$s) overriding system value select %2$s from backup.%1$I",
                "insert into outbox_audit (operator, action, selected, count) values ('test', 'restore', '2026-01-01T00:00Z', 0);"));
  }

  private void asSuperuser(String sql) {
    Database admin = TestPostgres.shared().admin();
    new Database(orders.jdbcUrl(), admin.user(), admin.password()).execute(sql);
  }

  private void pay(String order, String name) {
    insert("payment", payment(order, name));
    drain();
  }

  /** As support does. */
  private void correct(String order, String name) {
    String request = correction(order, name).replace("}", json(", 'requestedBy': 'support'}"));
    assertThat(api.post("/corrections", request).status()).isEqualTo(201);
    drain();
  }

  private void erase(String name, boolean formerOnly) {
    assertThat(requestErasure(name, formerOnly).status()).isEqualTo(200);
    drain();
  }

  private Shop.Response requestErasure(String name, boolean formerOnly) {
    String request = "{'address': '#%s@example.com', 'formerOnly': %s}".formatted(name, formerOnly);
    return api.post("/erasures", json(request), Shop.operator());
  }

  private void awaitErasures() {
    await().until(() -> orders.texts("select id from shop_erasure").isEmpty());
  }

  private String payment(String order, String name) {
    return correction(order, name).replace("}", json(", 'totalAmount': 100}"));
  }

  private String correction(String order, String name) {
    return json(
        "{'orderNumber': '#%s', 'customerEmail': '#%s@example.com'}".formatted(order, name));
  }

  private String json(String template) {
    return template.replace("#", prefix).replace('\'', '"');
  }

  private void insert(String type, String template) {
    shop()
        .execute(
            "insert into kabar_outbox (type, payload) values ('%s', '%s')"
                .formatted(type, json(template)));
  }

  private List<String> column(String name) {
    return shop().texts("select " + name + " from kabar_outbox order by id");
  }

  private String address(String order) {
    return ofOrder("customer_email", order).replace(prefix, "").replace("@example.com", "");
  }

  private String event(String order) {
    return ofOrder("payment_event_id", order);
  }

  private String ofOrder(String column, String order) {
    return orders
        .texts("select %s from orders where order_number = '%s'".formatted(column, prefix + order))
        .getFirst();
  }

  private JsonNode view() {
    return api.get("/shop-outbox").json();
  }

  private JsonNode list() {
    return api.get("/corrected-orders").json();
  }
}
