package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.email.GivenMessages.mime;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.intake.recovery.AppliedRows;
import id.kabar.orders.intake.recovery.RepeatedChanges;
import id.kabar.orders.shopoutbox.RowOutcomes;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
  @Autowired private ReaderLoop loop;
  @Autowired private Housekeeping housekeeping;
  @Autowired private ShopOutboxDiagnostic doctor;
  @Autowired private ChangeRows changes;
  @Autowired private RowErasures erasures;
  @Autowired private RowOutcomes outcomes;
  @Autowired private AppliedRows appliedRows;
  @Autowired private RepeatedChanges repeatedChanges;
  @Autowired private Diagnostic restoreDiagnostic;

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
    loop.stop();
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
  void erasureCoversAFailedRowWithAFormerAddressButNotAnotherPersons() {
    place("A", "typo", true);
    correct("A", "ani");
    for (String name : List.of("typo", "budi")) {
      insert("payment", payment("A", name).replace("}", ", 'unknown': 1}"));
    }
    drain();

    erase("ani", false);

    awaitErasures();
    assertThat(column("payload").toString()).contains("budi@").doesNotContain("typo@");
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

  /** Each step but "backup", "repeat" and "other" corrects the order. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "backup request other request",
        "request backup other request",
        "backup row other request",
        "row backup other request",
        "repeat back-dated request",
        "backup row back-dated request",
        "backup request back-dated"
      })
  void lastCorrectionWinsAfterARestoreDespiteBackDatedRows(String steps) {
    backUp();
    pay("A", "typo");
    int corrections = 0;
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "backup" -> backUp();
        case "repeat" -> pay("A", "typo");
        case "other" -> insertBackDated("payment", payment("B", "budi"));
        case "request" -> correct("A", "v" + ++corrections);
        case "row" -> insert("correction", correction("A", "v" + ++corrections));
        default -> insertBackDated("correction", correction("A", "v" + ++corrections));
      }
      drain();
    }
    assertThat(address("A")).isEqualTo("v" + corrections);
    restore();

    drain();

    assertThat(address("A")).isEqualTo("v" + corrections);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void timeAloneDecidesBetweenTwoLostRequests(boolean orderIsInTheBackup) {
    backUp();
    api.post("/payments", payment("A", "typo"));
    if (orderIsInTheBackup) {
      backUp();
    }
    correct("A", "outranked");
    correct("A", "ani");
    // Version 0.6.0 wrote such a position after a back-dated row.
    String earlier = column("payload").getLast().replaceFirst("(createdMs\\D+)\\d+", "$1 1");
    shop()
        .execute(
            "update kabar_outbox set payload = '%s' where id = %s"
                .formatted(earlier, column("id").getLast()));
    restore();

    drain();
    api.post("/payments", payment("A", "typo"));

    assertThat(address("A")).isEqualTo("ani");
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
  void requestOutranksARetriedRowThatStillWaits() {
    pay("A", "typo");
    insert("correction", correction("A", "not valid"));
    drain();
    api.post("/shop-outbox/2/retry", correction("A", "outranked"), Shop.operator());

    correct("A", "ani");

    assertThat(column("status")).containsOnly("done");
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
    housekeeping.writeChanges(connection);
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

  @ParameterizedTest
  @CsvSource({
    "true, ''",
    "false, ''",
    "true, typo",
    "false, typo",
    "true, second",
    "false, second"
  })
  void recoveredRowsMayNameTheAddressOfAnyLostCorrection(
      boolean orderIsInTheBackup, String erased) {
    backUp();
    place("A", "typo", true);
    if (orderIsInTheBackup) {
      backUp();
    }
    correct("A", "second");
    correct("A", "ani");
    if (!erased.isEmpty()) {
      erase(erased, true);
    }
    insert(
        "email",
        "{'kind': 'notice', 'key': '#E', 'orderNumber': '#A', 'to': '#second@example.com'}");
    pay("A", "second");
    insert("cancellation", correction("A", "ani"));
    drain();
    List<String> events = events("A");
    restore();

    reader.poll(connection);
    assertThat(list().get("recovering").asBoolean()).as("emails wait").isTrue();
    drain();

    assertThat(column("status")).containsOnly("done");
    assertThat(address("A")).isEqualTo("ani");
    assertThat(events("A")).hasSize(4).isEqualTo(events);
    assertThat(list().get("eventIds").toString()).contains(events);
    assertThat(ofEmail("recipient")).as("follows the order").isNull();
    pay("A", "citra");
    assertThat(column("status")).endsWith("failed");
  }

  @Test
  void addressOfALostCorrectionDisputesNoLaterCorrectionRow() {
    backUp();
    place("A", "typo", true);
    correct("A", "second");
    pay("A", "second");
    insert("correction", correction("A", "ani"));
    drain();
    restore();

    drain();

    assertThat(column("status")).containsOnly("done");
    assertThat(address("A")).isEqualTo("ani");
  }

  @Test
  void addressOfAFailedCorrectionDisputesNoLaterCorrectionRow() {
    backUp();
    pay("A", "typo");
    String event = event("A");
    insert("correction", correction("A", "second").replace("}", ", 'unknown': 1}"));
    restore();
    drain();
    insert("order", payment("A", "second"));
    insert("correction", correction("A", "ani"));
    api.post("/shop-outbox/retry", "", Shop.operator());

    drain();

    assertThat(event("A")).isEqualTo(event);
    assertThat(address("A")).isEqualTo("ani");
  }

  @ParameterizedTest
  @CsvSource({"60000, false", "3700000, true", "0, true"})
  void oldRowIsLateByItsCountedWaitIfItHasOne(long waited, boolean late) {
    insert("shipment", "{'orderNumber': '#unknown', 'reference': 'S'}");
    drain();

    shop().execute("update kabar_outbox set created_at = '2020-01-01', waited_ms = " + waited);

    assertThat(view().get("late").asBoolean()).isEqualTo(late);
    assertThat(view().at("/rows/0/status").asString()).isEqualTo("waiting");
  }

  @Test
  void resentMessageKeepsItsIdsWithoutItsErasedRecipient() {
    backUp();
    String mime =
        json("From: shop@example.com\r\nTo: #stranger@example.com\r\nSubject: Hi\r\n\r\nHi");
    insert(
        "email",
        "{'key': '#E', 'reference': 'R', 'to': '#stranger@example.com', 'message': {'mime': '%s'}}"
            .formatted(Base64.getEncoder().encodeToString(mime.getBytes(UTF_8))));
    drain();
    String ids = ofEmail("(id, event_id)");
    api.post("/emails/" + ofEmail("id") + "/recipients", json("{'to': '#ani@example.com'}"));
    erase("stranger", true);

    for (int loss = 1; loss <= 2; loss++) {
      restore();
      drain();
      erasures.finish(connection);

      assertThat(ofEmail("(id, event_id)")).isEqualTo(ids);
      assertThat(ofEmail("recipient")).contains("ani@");
      assertThat(
              ofEmail(
                  "(select encode(content, 'escape') from attachment a where a.event_id = e.event_id)"))
          .contains("Subject: Hi")
          .doesNotContain("stranger");
      assertThat(column("payload").toString()).doesNotContain("stranger");
    }
  }

  @ParameterizedTest
  @CsvSource({"A, false", "B, true"})
  void messageAfterARestoreNamesAnErasedFormerAddressOnlyIfItsOrderHasIt(
      String order, boolean named) {
    backUp();
    api.post("/payments", payment("A", "ani"));
    correct("A", "stranger");
    correct("A", "ani");
    erase("stranger", true);
    awaitErasures();
    restore();
    drain();
    api.post("/payments", payment("A", "ani"));
    pay("B", "stranger");
    String mime = json("To: #stranger@example.com\r\nSubject: Hi\r\n\r\nHi");

    api.post(
        "/emails",
        json("{'key': '#E', 'orderNumber': '#%s', ".formatted(order)) + mime(mime) + "}");

    String stored =
        ofEmail(
            "(select encode(content, 'escape') from attachment a where a.event_id = e.event_id)");
    assertThat(stored).contains("Subject: Hi");
    assertThat(stored.contains("stranger")).isEqualTo(named);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void emailsOfAnOrderKeepTheirIdsWithoutItsFirstAddress(boolean orderIsInTheBackup) {
    backUp();
    pay("A", "stranger");
    if (orderIsInTheBackup) {
      backUp();
    }
    String email = "{'kind': 'notice', 'orderNumber': '#A', 'key': %s}";
    insert("email", email.formatted("'#named', 'to': '#stranger@example.com'"));
    insert("email", email.formatted("'#before'"));
    correct("A", "ani");
    erase("stranger", true);
    insert("email", email.formatted("'#after'"));
    drain();
    List<String> events = events("A");
    restore();

    drain();

    assertThat(events("A")).hasSize(4).isEqualTo(events);
    assertThat(orders.columnsWith(prefix + "stranger")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, 100", "true, 200", "false, 100"})
  void erasureBlocksALostOrderUnderItsFormerAddress(boolean payLater, int total) {
    backUp();
    for (String order : List.of("A", "reused")) {
      place(order, "typo", payLater);
      correct(order, "ani");
    }
    erase("ani", false);
    restore();

    insert("payment", payment("A", "typo").replace(": 100", ": " + total));
    pay("reused", "budi");
    pay("own", "typo");

    assertThat(List.of(address("A"), address("reused"), address("own")))
        .containsExactly(ERASED, "budi", "typo");
  }

  @Test
  void erasureCoversALostOrderThatWasReportedFirstUnderItsFormerAddress() {
    backUp();
    for (String order : List.of("A", "reused")) {
      place(order, "typo", true);
      correct(order, "ani");
    }
    erase("ani", false);
    restore();
    api.post("/payments", payment("A", "typo"));
    api.post("/payments", payment("reused", "budi"));
    api.post("/payments", payment("own", "typo"));

    drain();

    assertThat(List.of(address("A"), address("reused"), address("own")))
        .containsExactly(ERASED, "budi", "typo");
    assertThat(list().get("erasedEventIds").toString()).contains(event("A"));
  }

  @Test
  void lostCorrectionsAreNarrowedToAnOrderEvenIfItsNumberIsEscaped() {
    backUp();
    for (String order : List.of("é", "B")) {
      pay(order, "typo");
      correct(order, "ani");
    }
    restore();
    reader.poll(connection);

    assertThat(repeatedChanges.lostChanges("kabar-correction", prefix + "é"))
        .map(it -> it.get("orderNumber").asString())
        .containsExactly(prefix + "é");
    drain();
  }

  @Test
  void restoredRowGetsItsBounceBack() {
    pay("A", "ani");
    var bounce = new RowOutcomes.EmailOutcome(event("A"), "failed");
    outcomes.add(List.of(bounce));
    await().until(() -> outcomes.page(0).outcomes().contains(bounce));
    shop().execute("update kabar_outbox set outcome = 'sent " + event("A") + "'");

    orders.execute("select declare_shop_restore()");

    await().until(() -> outcomes.page(0).outcomes().contains(bounce));
  }

  @Test
  void erasureOfVersion050BlocksALostOrderByItsEventId() {
    backUp();
    place("A", "typo", true);
    String event = ofOrder("confirmation_event_id", "A");
    correct("A", "ani");
    erase("ani", false);
    restore();
    drain();
    orders.execute(
        "update repeated_erasure set event_ids = '{%1$s}' where '%1$s' = any(event_ids)"
            .formatted(event));

    pay("A", "typo");

    assertThat(address("A")).isEqualTo(ERASED);
  }

  @Test
  void repeatedRequestDoesNotBringAnErasedFormerAddressBack() {
    backUp();
    api.post("/payments", payment("A", "stranger"));
    String event = event("A");
    correct("A", "ani");
    erase("stranger", true);
    restore();
    drain();

    api.post("/payments", payment("A", "stranger"));

    assertThat(orders.columnsWith(prefix + "stranger")).isEmpty();
    assertThat(address("A")).isEqualTo("ani");
    assertThat(event("A")).isEqualTo(event);
    assertThat(api.post("/payments", payment("A", "stranger")).status()).isEqualTo(200);
  }

  @Test
  void repeatedCorrectionShowsWhetherSupportRequestedIt() {
    pay("A", "typo");
    backUp();
    api.post("/corrections", correction("A", "second"));
    correct("A", "ani");
    restore();

    drain();

    assertThat(
            ofOrder(
                "array(select requested_by from address_correction c where order_id = orders.id order by c.id)",
                "A"))
        .isEqualTo("{NULL,support}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"payment", "kabar-correction"})
  void rowWithoutAPayloadLeavesOnlyItsOwnRestoreUnchecked(String type) {
    orders.execute("update row_comparison set untraced_at = null");
    backUp();
    restore();
    pay("A", "typo");
    orders.execute("update outbox_audit set selected = '2025-01-01T00:00Z'");
    backUp();
    pay("B", "budi");
    correct("A", "ani");
    shop().execute("update kabar_outbox set payload = null where type = '" + type + "'");
    restore();
    drain();
    JsonNode unchecked = view().get("unchecked");
    assertThat(unchecked.get("from").asString()).startsWith("2026");

    backUp();
    restore();
    drain();
    assertThat(view().get("unchecked")).isEqualTo(unchecked);
    assertThat(appliedRows.server().tableHasAllReports()).isFalse();
    assertThat(view().hasNonNull("acceptedAt")).isFalse();

    api.post("/shop-outbox/accept-restore", "", Shop.operator());
    assertThat(view().hasNonNull("acceptedAt")).isTrue();
    orders.execute("update outbox_audit set selected = '2025-01-01T00:00Z'");
    backUp();
    restore();
    drain();
    assertThat(view().hasNonNull("acceptedAt")).as("that was an earlier restore").isFalse();
    assertThat(view().path("restoredTo").asString("")).isGreaterThan("2026");
    assertThat(view().hasNonNull("unchecked")).isFalse();
    assertThat(appliedRows.server().tableHasAllReports()).isTrue();
  }

  @Test
  void doctorNamesAnUncheckedPeriodOnlyAfterTheComparison() {
    backUp();
    restore();
    api.post("/payments", payment("A", "ani"));

    assertThat(restoreDiagnostic.run().toString())
        .contains("not compared")
        .doesNotContain("--finish-restore");
    drain();
    assertThat(restoreDiagnostic.run().toString())
        .containsSubsequence(
            "pause --reason restore", "report that period again", "--finish-restore", "--continue");
  }

  @ParameterizedTest
  @CsvSource({"correction, not valid, ''", "correction, not valid, {}", "payment, citra, ''"})
  void rowThatIsRetriedWithoutItsPayloadStillWithholdsItsOrder(
      String type, String name, String payload) {
    pay("A", "typo");
    insert(type, payment("A", name));
    drain();
    shop().execute("update kabar_outbox set processed_at = '2020-01-01' where id = 2");
    keepHouse();
    assertThat(column("payload").getLast()).isNull();

    assertThat(api.post("/shop-outbox/2/retry", payload, Shop.operator()).status()).isEqualTo(200);
    for (String parcel : List.of("same batch", "later")) {
      insert("shipment", "{'orderNumber': '#A', 'reference': '" + parcel + "'}");
      drain();
    }

    assertThat(column("status")).containsExactly("done", "failed", "failed", "failed");
    assertThat(ofOrder("cardinality(failed_corrections(order_number))", "A"))
        .isEqualTo(type.equals("correction") ? "1" : "0");
    api.post("/shop-outbox/2/dismiss", "", Shop.operator());
    api.post("/shop-outbox/retry", "", Shop.operator());
    drain();
    assertThat(column("status")).containsOnly("done");
  }

  @Test
  void onlyAnErasureKeepsItsPayloadUntilItsRowIsDeleted() {
    pay("A", "typo");
    pay("B", "budi");
    orders.execute("update row_comparison set compared_ms = compared_ms - 3 * 86400000");
    backUp();
    correct("A", "ani");
    erase("budi", false);

    shop().execute("update kabar_outbox set due_ms = due_ms - 2 * 86400000 - 1");
    ReflectionTestUtils.setField(
        ReflectionTestUtils.getField(housekeeping, "withPayload"), "due", 0L);
    keepHouse();
    assertThat(column("payload").subList(0, 3)).containsOnlyNulls();
    restore();
    drain();
    assertThat(address("B")).isEqualTo(ERASED);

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

    assertNothingWaitsAndDoctorPrintsTheGrant();
  }

  final void assertNothingWaitsAndDoctorPrintsTheGrant() {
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

    assertThat(doctor.run().toString()).contains("may not insert");
    administer(doctor.run().toString().replaceFirst("(?s).*run: (grant [^,]+).*", "$1"));
    keepHouse();
    drain();

    assertThat(doctor.run().toString()).doesNotContain("may not insert");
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
    for (int polls = 0; reader.poll(connection) == ShopOutboxReader.Poll.APPLIED; polls++) {
      assertThat(polls).as("polls").isLessThan(100);
    }
    housekeeping.writeChanges(connection);
  }

  private void keepHouse() {
    loop.keepHouse(connection);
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

  private void place(String order, String name, boolean payLater) {
    insert("order", payment(order, name).replace("}", ", 'payLater': " + payLater + "}"));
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

  private void insertBackDated(String type, String template) {
    insert(type, template);
    shop()
        .execute(
            "update kabar_outbox set created_at = created_at - interval '1' hour where status = 'waiting'");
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

  private List<String> events(String order) {
    return orders.texts(
        json(
            "select unnest(order_event_ids(id)) from orders where order_number = $$#"
                + order
                + "$$ order by 1"));
  }

  private String ofEmail(String column) {
    return orders
        .texts("select %s from email_request e where key = '%sE'".formatted(column, prefix))
        .getFirst();
  }

  private JsonNode view() {
    return api.get("/shop-outbox").json();
  }

  private JsonNode list() {
    return api.get("/corrected-orders").json();
  }
}
