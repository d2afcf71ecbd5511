package id.kabar.orders.shopoutbox.reading;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.api.AttachmentAccess;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.email.GivenMessages;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.recovery.RecoveryState;
import id.kabar.orders.recovery.RowOrigin;
import id.kabar.orders.report.Outcome;
import id.kabar.orders.report.Reports;
import id.kabar.orders.shopoutbox.RowOutcomes;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailAttention;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailOutcome;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.GivenHandshakes;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.connection.SpareConnection;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.recovery.LostRows;
import id.kabar.orders.shopoutbox.secret.SecretRows;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import id.kabar.orders.shopoutbox.table.Taken;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.CannotCreateTransactionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What holds on every supported database, with the restricted role and the real use cases. Most
 * tests poll by hand, and let time pass by changing the rows.
 */
@WholeService
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
public abstract class ShopOutboxContract {

  static final String PAID =
      "{\"orderNumber\": \"#\", \"customerEmail\": \"ani@example.com\", \"totalAmount\": 100}";
  static final String REFUND = "{\"orderNumber\": \"#\", \"reference\": \"R\", \"amount\": 10}";
  private static final String SHIPMENT = "{\"orderNumber\": \"#\", \"reference\": \"S\"}";
  private static final String ORDER_EMAIL =
      "{\"kind\": \"notice\", \"key\": \"#\", \"orderNumber\": \"#\"}";
  static final String STANDALONE_EMAIL =
      "{\"kind\": \"notice\", \"key\": \"#\", \"to\": \"stock@example.com\"}";
  private static final Duration MAX_WAIT = Duration.ofHours(1);

  @Autowired Shop api;
  @Autowired private Reports realReports;
  @Autowired private RecoveryState recovery;
  @Autowired ChangeRows changes;

  /** The shop's own view of its database, and the view of Kabar's role. */
  Database shop;

  Database kabar;

  /** The ids of the rows that were accepted, in that order. */
  private final List<Long> accepted = new CopyOnWriteArrayList<>();

  private final List<AutoCloseable> resources = new ArrayList<>();
  private volatile Function<Long, @Nullable Outcome> interceptor = _ -> null;
  private volatile Consumer<Long> beforeDismissal = _ -> {};
  private Reports reports;
  ShopOutboxReader reader;
  ShopConnection connection;
  ShopOutbox outbox;
  private String prefix;

  abstract String script();

  /** Runs statements in the shop's database as its administrator. */
  abstract void administer(String sql);

  abstract void setReadOnly(boolean readOnly);

  abstract void terminateKabarSessions();

  abstract void useLatin1();

  /** The rows and index entries that this connection has read. */
  abstract long rowsRead(ShopConnection connection);

  /** The seconds after which the server ends this transaction if its client is silent. */
  abstract String idleTimeoutQuery();

  @BeforeEach
  void createTable() throws IOException {
    administer("drop table if exists kabar_outbox");
    shop.execute(Files.readString(Path.of("../examples/sql", script())));
    administer("grant select, insert, update, delete on kabar_outbox to " + kabar.user());
    prefix = UUID.randomUUID() + "-";
    accepted.clear();
    interceptor = _ -> null;
    beforeDismissal = _ -> {};
    reports = observed(realReports);
    reader = reader(kabar);
    connection = closing(new ShopConnection(settings(kabar)));
    outbox = outbox(kabar);
  }

  @AfterEach
  void closeResources() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
    resources.clear();
  }

  @Test
  void rowIsAppliedAndLosesItsPayloadIfNoneIsRetained() {
    reader = reader(settings(kabar, Duration.ZERO));
    insert("payment", "A", PAID.replace("}", ", \"customerName\": \"René\\nS\"}"));

    drain();

    assertThat(column("status")).containsExactly("done");
    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("order_number")).containsExactly(prefix + "A");
    assertThat(column("warnings").getFirst()).startsWith("customerName");
    assertThat(events("A")).singleElement().asString().contains("René");
  }

  @Test
  void eachRowGetsTheOutcomeOfItsOwnEvent() {
    insert("payment", "A", PAID);
    insert("refund", "A", REFUND);
    insert("email", "A", ORDER_EMAIL);
    insert("correction", "A", correctionTo("citra"));
    insert("payment", "A", PAID);
    drain();
    String paid = eventId("A", "OrderPaid");
    String requested = eventId("A", "EmailRequested");
    RowOutcomes outcomes = outcomes(kabar);

    outcomes.add(List.of(new EmailOutcome(paid, "sent"), new EmailOutcome(requested, "erased")));
    outcomes.write();
    assertThat(column("outcome"))
        .containsExactly("sent " + paid, null, "erased " + requested, null, "sent " + paid);

    finish(outcomes, paid, "failed");
    insert("payment", "A", PAID);
    drain();
    outcomes.write();
    shop.execute("update kabar_outbox set outcome = 'sent by hand' where id = 2");
    RowOutcomes.OutcomePage page = outcomes.page(0);
    assertThat(page.outcomes())
        .extracting(it -> it.outcome() + " " + it.eventId())
        .containsExactly(
            "failed " + paid, "erased " + requested, "failed " + paid, "failed " + paid);
    assertThat(outcomes.page(page.next()))
        .isEqualTo(new RowOutcomes.OutcomePage(List.of(), List.of(), null));
  }

  @Test
  void outcomeWaitsForALockedRowAndForAnUnavailableShop() throws SQLException {
    insert("payment", "A", PAID);
    insert("payment", "B", PAID);
    drain();
    RowOutcomes unreachable = outcomes(new Database(kabar.jdbcUrl(), kabar.user(), "outdated"));
    finish(unreachable, eventId("A", "OrderPaid"), "sent");
    finish(unreachable, eventId("B", "OrderPaid"), "discarded");
    assertThatThrownBy(() -> unreachable.page(0)).isInstanceOf(ShopOutbox.Unavailable.class);
    Connection batch = transaction();
    batch.createStatement().execute("update kabar_outbox set warnings = 'held' where id = 1");

    outcomes(kabar).write();
    assertThat(column("left(outcome, 4)")).containsExactly(null, "disc");

    batch.commit();
    assertThat(outcomes(kabar).page(0).outcomes())
        .extracting(EmailOutcome::outcome)
        .containsExactly("sent", "discarded");
  }

  @Test
  void outcomeSkipsARowThatHasReusedTheId() {
    insert("payment", "A", PAID);
    drain();
    shop.execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");

    finish(outcomes(kabar), eventId("A", "OrderPaid"), "sent");

    assertThat(column("outcome")).containsOnlyNulls();
    assertThat(api.sql().queryForList("select 1 from row_outcome where due")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"5c86e2f", "20ffe7b"})
  void releasedTableWorksAndGainsOutcomesWithTheStatementOfDoctor(String release)
      throws IOException {
    administer("drop table kabar_outbox");
    shop.execute(
        Files.readString(Path.of("src/test/resources/released", release + "-" + script())));
    administer("grant select, update, delete on kabar_outbox to " + kabar.user());
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("done");
    RowOutcomes outcomes = new RowOutcomes(outbox, JdbcClient.create(api.sql()), settings(kabar));
    finish(outcomes, eventId("A", "OrderPaid"), "sent");
    assertThat(outcomes.page(0).next()).isNull();
    assertThat(outbox.backlog().problem()).isNull();
    assertThat(outbox.keepsOutcomes()).isFalse();

    shop.execute(doctor(kabar).toString().replaceFirst("(?s).*(alter table [\\w ]+).*", "$1"));
    outcomes.write();
    assertThat(column("outcome")).as("an idle shop is not queried").containsOnlyNulls();

    finish(outcomes, UUID.randomUUID().toString(), "sent");
    assertThat(column("outcome")).containsExactly("sent " + eventId("A", "OrderPaid"));
    assertThat(outbox.keepsOutcomes()).isTrue();
  }

  /** 9aaf265 has the same table. */
  @Test
  void tableOf33e5667WorksAndKeepsOutcomes() throws IOException {
    administer("drop table kabar_outbox");
    shop.execute(Files.readString(Path.of("src/test/resources/released", "33e5667-" + script())));
    administer("grant select, insert, update, delete on kabar_outbox to " + kabar.user());
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("done");

    finish(outcomes(kabar), eventId("A", "OrderPaid"), "sent");

    assertThat(column("outcome")).containsExactly("sent " + eventId("A", "OrderPaid"));
  }

  @Test
  void attentionIsWrittenToEachRowUntilItIsClearedOrTheEmailIsFinished() {
    insert("payment", "A", PAID);
    drain();
    String event = eventId("A", "OrderPaid");
    String longest = "X".repeat(50);
    RowOutcomes outcomes = outcomes(kabar);

    needAttention(outcomes, event, "REJECTED");
    insert("payment", "A", PAID);
    drain();
    outcomes.write();
    assertThat(column("outcome")).hasSize(2).containsOnly("attention " + event + " REJECTED");

    outcomes.addAttention(List.of(new EmailAttention(event, longest)));
    assertThat(api.sql().queryForList("select 1 from row_outcome where due"))
        .as("the outcomes of finished emails")
        .isEmpty();
    assertThat(outcomes.page(0).attention()).containsOnly(new EmailAttention(event, longest));
    assertThat(outcomes.page(0).outcomes()).isEmpty();

    needAttention(outcomes, event, null);
    assertThat(column("outcome")).containsOnlyNulls();

    needAttention(outcomes, event, "REJECTED");
    outcomes.add(List.of(new EmailOutcome(event, "sent")));
    needAttention(outcomes, event, "OUTCOME_UNKNOWN");
    assertThat(column("outcome")).containsOnly("sent " + event);
    assertThat(api.sql().queryForList("select 1 from row_outcome where due or attention_due"))
        .isEmpty();
  }

  @Test
  void attentionReplacesNoOutcomeThatOnlyTheRowHas() {
    insert("payment", "A", PAID);
    drain();
    String event = eventId("A", "OrderPaid");
    RowOutcomes outcomes = outcomes(kabar);

    for (String word : List.of("sent ", "failed ", "discarded ", "erased ")) {
      shop.execute("update kabar_outbox set outcome = '" + word + event + "'");
      needAttention(outcomes, event, "REJECTED");
      needAttention(outcomes, event, null);

      assertThat(column("outcome")).containsExactly(word + event);
    }
  }

  @Test
  void queriesOfTheManualFindSentEmailsAndThoseThatNeedAttentionOrAreLate() throws IOException {
    List<String> finished = List.of("sent", "failed", "discarded", "erased");
    finished.forEach(key -> insert("email", key, STANDALONE_EMAIL));
    insert("email", "5-refused", STANDALONE_EMAIL);
    insert("email", "6-invalid", STANDALONE_EMAIL.replace("@", ""));
    insert("email", "7-queued", STANDALONE_EMAIL);
    insert("email", "8-without-order", ORDER_EMAIL);
    insert("email", "9-blanked", STANDALONE_EMAIL);
    insert("payment", "10", PAID);
    shop.execute(
        "update kabar_outbox set status = 'done', error = 'erased', payload = null where id = 9");
    shop.execute("update kabar_outbox set created_at = created_at - interval '6' minute");
    insert("email", "11-new", STANDALONE_EMAIL);
    drain();
    RowOutcomes outcomes = outcomes(kabar);
    finished.forEach(key -> finish(outcomes, eventOfEmail(key), key));
    needAttention(outcomes, eventOfEmail("5-refused"), "REJECTED");

    List<String> queries =
        Pattern.compile("```sql\n(select [^;]+);")
            .matcher(Files.readString(Path.of("../docs/reference/shop-outbox.md")))
            .results()
            .map(it -> it.group(1))
            .map(it -> script().equals("mysql.sql") ? it.replace("now()", "utc_timestamp()") : it)
            .toList();

    assertThat(queries).hasSize(3);
    assertThat(column("id"))
        .filteredOn(id -> firstColumn(queries.get(0).replace("?", id)).contains("sent"))
        .containsExactly("1");
    assertThat(firstColumn(queries.get(1))).containsExactlyInAnyOrder("2", "5", "6");
    assertThat(firstColumn(queries.get(2))).containsExactlyInAnyOrder("7", "8");
  }

  private List<String> firstColumn(String query) {
    return connection.inTransaction(
        _ -> connection.sql(query).query((row, _) -> row.getString(1)).list());
  }

  private String eventOfEmail(String key) {
    return api.get("/emails?key=" + prefix + key).text("emails/0/eventId");
  }

  private static void needAttention(RowOutcomes outcomes, String event, @Nullable String reason) {
    outcomes.addAttention(List.of(new EmailAttention(event, reason)));
    outcomes.write();
  }

  RowOutcomes outcomes(Database database) {
    return new RowOutcomes(outbox(database), JdbcClient.create(api.sql()), settings(database));
  }

  static void finish(RowOutcomes outcomes, String event, String outcome) {
    outcomes.add(List.of(new EmailOutcome(event, outcome)));
    outcomes.write();
  }

  String eventId(String order, String type) {
    return api.sql()
        .queryForObject(
            "select id::text from outbox_event where payload ->> 'orderNumber' = ? and event_type = ?",
            String.class,
            prefix + order,
            type);
  }

  @Test
  void emailWaitsForItsOrderAndKeepsItsPlace() {
    insert("email", "A", ORDER_EMAIL);
    insert("shipment", "A", SHIPMENT);
    insert("email", "alone", STANDALONE_EMAIL);
    assertThat(drain()).containsExactly("waiting", "waiting", "done");

    insert("payment", "A", PAID);

    assertThat(drain()).containsOnly("done");
    assertThat(accepted).containsExactly(3L, 4L, 1L, 2L);
    assertThat(events("A")).hasSize(3);
  }

  @Test
  void standaloneEmailsDoNotBlockEachOtherAndAreNotDoubled() throws SQLException {
    insert("email", "locked", STANDALONE_EMAIL);
    insert("email", "A", STANDALONE_EMAIL);
    Connection other = transaction();
    try (Statement lock = other.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 1 for update");
    }
    assertThat(drain()).containsExactly("waiting", "done");

    insert("email", "A", STANDALONE_EMAIL.replace("}", ", \"data\": {\"left\": 2}}"));

    assertThat(drain()).containsExactly("waiting", "done", "done");
    assertThat(column("warnings").getLast()).startsWith("data must be the same");
    assertThat(api.get("/emails?key=" + prefix + "A").json().get("emails")).hasSize(1);
  }

  @Test
  void secretsLeaveDoneAndFailedRowsAnHourAfterTheirCreation() {
    String secret =
        STANDALONE_EMAIL.replace("}", ", \"secret\": true, \"data\": {\"code\": \"z0ne\"}}");
    String lasting = secret.replace("true", "true, \"expiresAt\": \"2999-01-01T00:00:00Z\"");
    insert("email", "done", secret);
    insert("email", "invalid", secret.replace("true", "1"));
    insert("emial", "malformed", secret.replace("}}", ""));
    insert("email", "twice", '"' + secret.replace("\"", "\\\"") + '"');
    insert("email", "lasting", lasting);
    insert("email", "lasting-invalid", lasting.replace("@", ""));
    insert("payment", "gift", "{\"orderNumber\": \"#\", \"secret\": true}");
    shop.execute("update kabar_outbox set created_at = created_at - interval '61' minute");
    insert("email", "new", secret);
    insert("email", "new-invalid", secret.replace("@", ""));
    List<String> statuses = drain();

    assertThat(secrets().eraseExpired(connection)).isFalse();

    assertThat(column("payload").subList(0, 4)).containsOnlyNulls();
    assertThat(column("payload").subList(4, 9)).doesNotContainNull();
    assertThat(column("status")).isEqualTo(statuses).startsWith("done", "failed");
    assertThat(column("error")).startsWith("expired").asString().doesNotContain("z0ne");
    assertThat(column("warnings").getFirst()).startsWith("expiresAt has passed");
    assertThat(column("error").get(1)).contains("dismiss this row", "true or false");
    assertThat(api.get("/rejected-reports").body()).doesNotContain("z0ne");
    for (long id = 1; id <= statuses.size(); id++) {
      outbox.dismiss(id); // other tests count the reports without a key
    }
  }

  @Test
  void secretAfterMoreFilesThanARowMayHaveLeavesItsFailedRow() {
    String files = "{" + GivenAttachments.field(reports.maxPayloadBytes() * 4 / 5) + ", ";
    String secret = "\"to\": \"ani@example.com\", \"message\": {}, \"secret\": true}";
    insert("email", "A", files + secret);
    insert("email", "B", files + secret.replace("true", "false"));
    shop.execute(
        "update kabar_outbox set status = 'failed', created_at = created_at - interval '61' minute");
    SecretRows secrets = secrets();

    var more = List.of(secrets.eraseExpired(connection), secrets.eraseExpired(connection));

    assertThat(column("left(payload, 1)")).containsExactly(null, "{");
    assertThat(more).as("the reader polls between large rows").containsExactly(true, false);
  }

  @Test
  void noJobBuildsATreeOfARow() {
    String paid = PAID.replace("ani", prefix + "x");
    String data = "{\"data\": [" + "{\"a\":1},".repeat(900_000) + "{}], ";
    insertDone("payment", "A", paid);
    insertDone("correction", "A", correctionTo("budi"));
    insert("refund", "A", data + paid.substring(1));
    assertThat(drain()).endsWith("failed");
    erase(kabar.as("nobody"), true);

    long forSecrets = allocatedBy(() -> secrets().eraseExpired(connection));
    long forErasure = allocatedBy(() -> erasures(kabar).finish(connection));

    assertThat(forSecrets).isLessThan(10L * data.length());
    assertThat(forErasure).isLessThan(40L * data.length());
    assertThat(column("right(payload, 500)").getLast())
        .contains("{}], ", "budi@")
        .doesNotContain("x@");
  }

  /** All bytes, including those that are garbage at once. */
  private static long allocatedBy(Runnable job) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    job.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void failedEmailIsARejectedReportUntilItIsFixed() {
    insert("email", "A", STANDALONE_EMAIL.replace("@", ""));
    assertThat(drain()).containsExactly("failed");
    assertThat(api.get("/rejected-reports").body()).contains("notice/" + prefix + "A");

    shop.execute(
        "update kabar_outbox set status = 'waiting', payload = '%s'"
            .formatted(json("A", STANDALONE_EMAIL)));

    assertThat(drain()).containsExactly("done");
    assertThat(api.get("/rejected-reports").body()).doesNotContain(prefix);
  }

  @Test
  void rowIsMarkedOnlyAfterKabarCommittedAndIsNotDoubled() {
    insert("payment", "A", PAID);
    interceptor =
        _ -> {
          terminateKabarSessions();
          return null;
        };

    assertThatThrownBy(() -> reader.poll(connection)).isInstanceOf(DataAccessException.class);
    assertThat(column("status")).containsExactly("waiting");
    assertThat(events("A")).hasSize(1);

    interceptor = _ -> null;
    reader.poll(closing(new ShopConnection(settings(kabar))));
    assertThat(column("status")).containsExactly("done");
    assertThat(events("A")).hasSize(1);
  }

  @Test
  void openTransactionsDelayNeitherSideAndALateCommitIsRead() throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "late", PAID);
    insert("payment", "A", PAID);
    interceptor =
        id -> {
          if (id == 2) { // while Kabar holds its locks; a wait would fail the batch
            insert("payment", "during", PAID);
          }
          return null;
        };

    drain();
    Pruner.prune(connection, Duration.ZERO);
    assertThat(accepted).containsExactly(2L, 3L);

    late.commit();
    drain();
    assertThat(accepted).containsExactly(2L, 3L, 1L);
  }

  @Test
  void lockedRowHoldsBackOnlyItsOwnOrder() throws SQLException {
    useLatin1();
    insert("order", "A", PAID);
    insertMany(1000, "payment", "A", PAID);
    insert("payment", "a", PAID); // another order, whatever the collation says
    Connection other = transaction();
    try (Statement lock = other.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 1 for update");
    }

    drain();
    assertThat(accepted).containsExactly(1002L);

    other.rollback();
    acceptWithoutApplying();
    drain();
    assertThat(accepted.subList(1, accepted.size())).hasSize(1001).isSorted();
  }

  @Test
  void orderThatIsLockedInKabarHoldsBackNoOther() throws SQLException {
    insert("payment", "A", PAID);
    drain();
    insert("refund", "A", REFUND);
    insert("payment", "B", PAID);
    try (Connection holder = requireNonNull(api.sql().getDataSource()).getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("select from orders where order_number = '" + prefix + "A' for update");

      reader.poll(connection);

      assertThat(column("status")).containsExactly("done", "waiting", "done");
      assertThat(column("error").get(1)).startsWith("The order is locked");
      holder.rollback();
    }
    await().until(() -> drain().equals(List.of("done", "done", "done")));
  }

  @Test
  void replicasApplyEachRowOnceAndEachOrderInSequence() throws SQLException {
    int orders = 150;
    try (Connection bulk = shop.connect()) {
      bulk.setAutoCommit(false);
      for (int i = 0; i < 1200; i++) { // the rows of an order span two or three batches
        insert(bulk, "shipment", "O" + (i / 300 * orders + i % orders), SHIPMENT);
      }
      bulk.commit();
    }
    acceptWithoutApplying();

    List<ShopOutboxReader> replicas = List.of(reader(kabar), reader(kabar), reader(kabar));
    replicas.forEach(ShopOutboxReader::start);

    await().until(() -> outbox.backlog().waiting() == 0);
    assertThat(accepted).hasSize(1200).doesNotHaveDuplicates();
    assertThat(
            accepted.stream()
                .collect(Collectors.groupingBy(id -> (id - 1) / 300 * orders + (id - 1) % orders))
                .values())
        .allSatisfy(ids -> assertThat(ids).isSorted());
  }

  @Test
  void paymentOvertakesEarlyRowsAndReleasesThemAtOnce() {
    insert("refund", "A", REFUND);
    insert("shipment", "A", SHIPMENT);
    insert("order", "A", PAID);
    drain();
    assertThat(column("status")).containsExactly("waiting", "waiting", "done");
    assertThat(column("error").get(1)).isEqualTo("Waits for row 1 of the same order.");
    shop.execute("update kabar_outbox set due_ms = due_ms + 3600000 where status = 'waiting'");

    insert("shipment", "A", SHIPMENT.replace("\"S\"", "\"T\""));
    insert(" Payment", "A", PAID);
    reader.poll(connection);

    assertThat(accepted).containsExactly(3L, 5L, 1L, 2L, 4L);
    assertThat(events("A")).hasSize(4);
  }

  @Test
  void earlyRowFailsAfterMaxWaitAndARetryStartsAfresh() {
    insert("refund", "A", REFUND);
    drain();
    almostExpire();
    await().until(() -> drain().equals(List.of("failed")));
    assertThat(rejectedReports("A")).isEqualTo(1);

    shop.execute(
        "update kabar_outbox set payload = '%s', status = 'waiting'".formatted(json("B", REFUND)));
    assertThat(drain()).containsExactly("waiting");
    assertThat(column("order_number")).containsExactly(prefix + "B");
    assertThat(column("waited_ms")).containsExactly("0");

    insert("payment", "B", PAID);
    assertThat(drain()).containsExactly("done", "done");
  }

  @Test
  void downtimeDoesNotUseUpTheWait() {
    insert("refund", "A", REFUND);
    drain();
    shop.execute(
        "update kabar_outbox set due_ms = 1, created_at = '2020-01-01', processed_at = '2020-01-01'");

    reader(kabar).poll(connection);

    assertThat(column("status")).containsExactly("waiting");
    assertThat(column("waited_ms")).containsExactly("0");
  }

  @Test
  void rowThatWasPostponedBeforeTheClockWasSetBackBecomesDue() {
    insert("refund", "A", REFUND);
    drain();
    shop.execute("update kabar_outbox set due_ms = due_ms + 3600000");
    api.post("/payments", json("A", PAID));

    Pruner.prune(connection, Duration.ofDays(1));

    assertThat(drain()).containsExactly("done");
  }

  @Test
  void newRowGoesBeforeThousandsOfEarlyRows() {
    insertMany(2000, "refund", "A", REFUND);
    shop.execute("update kabar_outbox set due_ms = 1, order_number = '" + prefix + "A'");
    insert("payment", "B", PAID);

    reader.poll(connection);

    assertThat(accepted).containsExactly(2001L);
  }

  @Test
  void unexpectedFaultHoldsBackOnlyItsOrderUntilMaxWait(CapturedOutput log) {
    insert("order", "A", PAID);
    insert("payment", "A", PAID);
    insert("payment", "B", PAID);
    interceptor =
        id -> {
          if (id == 1) {
            throw new IllegalStateException("quotes ani@example.com");
          }
          return null;
        };

    assertThat(drain()).containsExactly("waiting", "waiting", "done");
    almostExpire();
    await().until(() -> drain().equals(List.of("failed", "done", "done")));
    assertThat(log)
        .contains("Row 1 of the shop's outbox failed unexpectedly")
        .doesNotContain("ani@example.com");
  }

  @Test
  void nothingFailsWhileKabarsDatabaseIsUnavailable() {
    insert("payment", "A", PAID);
    insert("payment", "B", "{");
    interceptor =
        _ -> {
          throw new CannotCreateTransactionException("down", new SQLException("refused", "08001"));
        };
    reader.poll(connection);
    shop.execute("update kabar_outbox set due_ms = 1, waited_ms = " + MAX_WAIT.toMillis());

    reader.poll(connection);
    assertThat(column("status")).containsOnly("waiting");

    interceptor = _ -> null;
    shop.execute("update kabar_outbox set due_ms = 1");
    assertThat(drain()).containsExactly("done", "failed");
  }

  @Test
  void invalidRowsFailWithTheErrorOfTheApiInAnyCharacterSet() {
    useLatin1();
    shop.execute("insert into kabar_outbox (type, payload) values (null, null), ('payment', null)");
    insert("payment", "A", PAID.replace("100", "-1"));
    insert("payment", "B", PAID);
    insert("payment", "\\u4e2d", PAID.replace("}", ", \"customerName\": \"René\"}"));
    insert("payment", "huge", PAID + " ".repeat(3_000_000));
    insert("payment", "large", " ".repeat(150_000) + PAID);
    interceptor = id -> id == 4 ? new Outcome.Rejected("中\0") : null;

    assertThat(drain())
        .containsExactly("failed", "failed", "failed", "failed", "done", "failed", "done");
    assertThat(column("error").get(2)).contains("totalAmount");
    assertThat(column("error").get(3)).isEqualTo("\\u4e2d\\u0000");
    assertThat(column("order_number").get(4)).endsWith("\\u4e2d");
    assertThat(events("中")).singleElement().asString().contains("René");
    assertThat(rejectedReports("A")).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void rowsWithFilesAreAppliedOneAtATimeAndInTheSequenceOfTheirOrder() {
    String files = GivenAttachments.field(AttachmentAccess.MAX_FILE_BYTES);
    insert("payment", "A", "{" + files + ", " + PAID.substring(1));
    insert("payment", "B", PAID.replace("}", ", " + files + "}"));
    insert("payment", "C", PAID.replace("}", ", " + GivenAttachments.field(7_000_000) + "}"));
    insert("refund", "A", REFUND);
    insert("payment", "A", PAID.replace("}", ", " + GivenAttachments.field(1) + "}"));
    List<Long> overlapping = new CopyOnWriteArrayList<>();
    interceptor =
        id -> {
          if ((id == 2 && !accepted.contains(1L)) || (id == 3 && !accepted.contains(2L))) {
            overlapping.add(id);
          }
          return null;
        };

    assertThat(drain()).containsExactly("done", "done", "failed", "done", "done");
    assertThat(overlapping).isEmpty();
    assertThat(accepted).containsSubsequence(1L, 4L, 5L);
    assertThat(events("B")).singleElement().asString().contains("\"attachmentBytes\":5242880");
    assertThat(column("error").get(2)).contains("5 MiB");
    assertThat(column("warnings").get(4)).contains("attachments were dropped");
    assertThat(rejectedReports("C")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {150_000, 500_000})
  @Tag("slow")
  void claimFindsTheOrderAfterTheFiles(int bytes) {
    String files = "{" + GivenAttachments.field(bytes) + ", ";
    insert("email", "alone", files + STANDALONE_EMAIL.substring(1));
    insert("payment", "A", files + "\"customerName\": \"René\", " + PAID.substring(1));
    insert("payment", "B", files + "\"data\": {\"orderNumber\": \"X\"}, " + PAID.substring(1));
    insert("refund", "A", REFUND);
    insert("refund", "B", REFUND);
    Reports counted = Mockito.mock(Reports.class, AdditionalAnswers.delegatesTo(realReports));
    var rows = new WaitingRows(connection, counted, new LargeRows(), false);

    Claim.Batch batch =
        connection.inTransaction(now -> new Claim(connection, rows, Set.of()).next(now));

    assertThat(batch.sequences())
        .map(sequence -> sequence.rows().stream().map(Row::id).toList())
        .containsExactly(List.of(1L), List.of(2L, 4L), List.of(3L, 5L));
    int wholeLoads = kabar.jdbcUrl().startsWith("jdbc:postgresql:") ? 1 : 3;
    Mockito.verify(counted, Mockito.times(wholeLoads)).maxPayloadBytes(); // once per whole load
  }

  @Test
  void rowThatCannotBeMarkedBlocksNoOther() {
    insertMany(Claim.BATCH_SIZE, "stuck", "A", "{}");
    insert("payment", "B", PAID);
    shop.execute("alter table kabar_outbox add check (type <> 'stuck' or processed_at is null)");
    acceptWithoutApplying();

    assertThat(drain().getLast()).isEqualTo("done");
    assertThat(outbox.backlog().waiting()).isEqualTo(Claim.BATCH_SIZE);
  }

  @Test
  void operatorListsRetriesAndDismissesRows() {
    useLatin1();
    for (String order : List.of("A", "B", "C")) {
      insert("payment", order, PAID.replace("100", "-1"));
    }
    insert("refund", "D", REFUND);
    drain();

    ShopOutbox.Backlog backlog = outbox.backlog();
    assertThat(List.of(backlog.waiting(), backlog.failed())).containsExactly(1L, 3L);
    assertThat(backlog.oldestFailed()).isPositive().isLessThan(Duration.ofMinutes(30));
    assertThat(outbox.oldest(2)).extracting(ShopOutbox.Entry::id).containsExactly(1L, 2L, 4L);
    assertThat(Duration.between(outbox.oldest(1).getFirst().createdAt(), Instant.now()).abs())
        .isLessThan(Duration.ofMinutes(30));

    assertThat(outbox.retry(1, json("A", PAID.replace("}", ", \"customerName\": \"中\"}"))))
        .isTrue();
    assertThat(List.of(outbox.dismiss(2), outbox.dismiss(4), outbox.retry(4, null)))
        .containsExactly(true, false, false);
    outbox.dismissByKey("3@1"); // the row that had this id before a restore
    assertThat(outbox.retryAll()).isEqualTo(1);
    assertThat(drain()).containsExactly("done", "failed", "waiting");
    assertThat(events("A")).singleElement().asString().contains("中");

    outbox.dismissByKey(Row.key(3, outbox.oldest(1).getFirst().createdAt().toEpochMilli()));
    assertThat(outbox.backlog().failed()).isZero();
  }

  @Test
  void correctionIsRetriedOnlyByItsId() {
    insert(" Correction", "A", "{}");
    drain();

    assertThat(outbox.retryAll()).isZero();
    assertThat(outbox.retry(1, null)).isTrue();
  }

  @Test
  void correctionBeyondTheBatchPrecedesTheEmailsAlsoIfItIsLockedAndTheReaderCrashes()
      throws SQLException {
    insert("payment", "A", PAID);
    insert("shipment", "A", SHIPMENT);
    insertMany(3 * Claim.BATCH_SIZE, "payment", "other", PAID);
    insert(" Correction", "A", correctionTo("budi"));
    Connection otherReader = transaction();
    try (Statement lock = otherReader.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 603 for update");
    }
    Function<Long, @Nullable Outcome> skipOthers =
        id -> id > 2 && id < 603 ? new Outcome.Accepted(List.of()) : null;
    interceptor =
        id -> {
          if (id == 1) {
            terminateKabarSessions();
          }
          return skipOthers.apply(id);
        };

    assertThatThrownBy(() -> reader.poll(connection)).isInstanceOf(DataAccessException.class);
    assertThat(recipients("A")).containsOnly("budi");

    otherReader.rollback();
    interceptor = skipOthers;
    connection = closing(new ShopConnection(settings(kabar)));
    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
    assertThat(orderView("A", "events").get("corrections")).hasSize(1);
  }

  @Test
  void correctionsKeepTheirOrderAndTheEventIdOfTheReportedAddress() {
    insert("correction", "A", correctionTo("budi"));
    drain();
    insert("payment", "A", PAID);
    insert("order", "B", PAID.replace("}", ", \"payLater\": true}"));
    insert("correction", "B", correctionTo("budi"));
    insert("email", "B", ORDER_EMAIL);
    insert("correction", "B", correctionTo("ani"));

    assertThat(drain()).containsOnly("done");

    assertThat(recipients("A")).containsExactly("budi");
    assertThat(recipients("B")).containsExactly("ani", "ani");
    assertThat(orderView("B", "events").get("corrections")).hasSize(2);
    UUID namespace =
        requireNonNull(api.sql().queryForObject("select id from event_id_namespace", UUID.class));
    assertThat(events("A").getFirst())
        .contains(
            EventIds.named(namespace, "payment", prefix + "A", "ani@example.com", "100", "IDR")
                .toString());
  }

  @Test
  void correctionOfAnotherCustomerWithTheSameNumberIsNotAppliedAhead() {
    insert("order", "A", PAID);
    insert("payment", "A", PAID.replace("ani", "citra"));
    insert("correction", "A", correctionTo("dewi"));

    assertThat(drain()).containsExactly("done", "failed", "failed");
    assertThat(orderView("A", "customer").get("customerEmail").asString()).startsWith("ani@");
  }

  @ParameterizedTest
  @CsvSource({"true, done", "false, failed"})
  void correctionToTheAddressOfAnEditEndsTheDispute(boolean together, String edit) {
    String moved = PAID.replace("ani", "budi").replace("}", ", \"revision\": 2}");
    insertDone("order", "A", PAID);
    insert("order", "A", moved);
    if (!together) {
      drain();
    }
    insert("correction", "A", correctionTo("budi"));
    insert("payment", "A", moved);
    insert("shipment", "A", SHIPMENT);

    assertThat(drain()).containsExactly("done", edit, "done", "done", "done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
  }

  @ParameterizedTest
  @CsvSource({"budi, done, budi", "ani, failed, "})
  void correctionAppliesToALateOrderOnlyIfThatNamesItsAddress(
      String named, String status, @Nullable String recipient) {
    insert("correction", "A", correctionTo("budi"));
    expire();
    insert("payment", "A", PAID.replace("ani", named));
    drain();
    reader.keepCorrectionsRejected(connection);

    assertThat(drain()).containsExactly(status, status);
    assertThat(recipients("A")).isEqualTo(Stream.ofNullable(recipient).toList());
    assertThat(rejectedReports("A")).isEqualTo(recipient == null ? 2 : 0);
  }

  @Test
  void newestWaitingCorrectionAppliesToAnOrderThatArrivesOverHttp() {
    insert("shipment", "A", SHIPMENT);
    insert("correction", "A", correctionTo("budi"));
    insert("correction", "A", correctionTo("citra").replace("}", ", \"reason\": \"Moved\"}"));
    drain();

    api.post("/payments", json("A", PAID));

    assertThat(recipients("A")).containsExactly("citra");
    assertThat(orderView("A", "events").findValuesAsString("reason")).containsExactly("Moved");
    almostExpire();
    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("citra", "citra");
  }

  @Test
  void correctionOfAnotherCustomerIsNotKeptForAnUnknownOrder() {
    insert("shipment", "A", SHIPMENT);
    insert("order", "A", PAID);
    insert("payment", "A", PAID.replace("ani", "citra"));
    insert("correction", "A", correctionTo("dewi"));

    assertThat(drain()).containsExactly("failed", "done", "failed", "failed");
    assertThat(orderView("A", "customer").get("customerEmail").asString()).startsWith("ani@");
  }

  @Test
  void correctionOfAnUnknownOrderIsErasedWithItsAddress() {
    insert("correction", "A", correctionTo(prefix + "x"));
    drain();
    assertThat(api.database().columnsWith(prefix + "x@")).isNotEmpty();

    api.post("/erasures", json("x", "{\"address\": \"#@example.com\"}"), Shop.operator());

    assertThat(api.database().columnsWith(prefix + "x@")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"row, budi, citra", "request, budi, citra", "row, dewi, dewi", "request, dewi, dewi"})
  void retriedCorrectionLosesToANewerOneUnlessItsAddressWasEdited(
      String newer, String retried, String recipient) {
    insertDone("payment", "A", PAID);
    insert("correction", "A", correctionTo("budi").replace("}", ", \"unknown\": 1}"));
    drain();
    shop.execute("update kabar_outbox set created_at = '2036-01-01 00:00:00' where id = 2");
    reader.keepCorrectionsRejected(connection);
    if (newer.equals("row")) {
      insertDone("correction", "A", correctionTo("citra"));
    } else {
      api.post("/corrections", json("A", correctionTo("citra")));
    }

    outbox.retry(2, json("A", correctionTo(retried)));
    insert("shipment", "A", SHIPMENT);

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", recipient);
    assertThat(String.valueOf(column("warnings").get(1)).contains("newer correction"))
        .isEqualTo(!retried.equals(recipient));
  }

  @ParameterizedTest
  @CsvSource({"row, , 1", "request, , 1", "row, 2026-01-01, 2", "request, 2026-01-01, 2"})
  void cancellationThatThePaymentOvertookAppliesOnlyIfItIsDatedAfterIt(
      String entrance, @Nullable String paidOn, int events) {
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    drain();
    String payment =
        paidOn == null ? PAID : PAID.replace("}", ", \"paidAt\": \"" + paidOn + "T00:00:00Z\"}");
    if (entrance.equals("row")) {
      insert("payment", "A", payment);
    } else {
      api.post("/payments", json("A", payment));
      almostExpire();
    }

    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).hasSize(events);
    assertThat(String.valueOf(column("warnings").getFirst()).contains("cancelledAt"))
        .isEqualTo(events == 1);
  }

  @Test
  void cancellationAfterItsPaymentAppliesWhateverTheirTimes() {
    insert("payment", "A", PAID);
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    shop.execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");

    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).hasSize(2);
  }

  private void expire() {
    drain();
    almostExpire();
    await().until(() -> !drain().contains("waiting"));
  }

  @Test
  void retryOfAllRowsWaitsForTheLastFailedCorrectionAlsoAfterARestore() {
    insert("payment", "é", PAID.replace("100", "-1"));
    insert("correction", "é", correctionTo("citra"));
    insert("correction", "é", correctionTo("budi"));
    insert("shipment", "é", SHIPMENT);
    expire();
    loseRejectedReports("é");
    shop.execute("update kabar_outbox set payload = '%s' where id = 1".formatted(json("é", PAID)));

    outbox.retry(2, null);
    outbox.retryAll();

    assertThat(drain()).containsExactly("failed", "waiting", "failed", "waiting");
    assertThat(column("error").getFirst()).contains("in doubt", "--retry 3");
    assertThat(rejectedReports("é")).isOne();
    assertThat(events("é")).isEmpty();

    outbox.retry(3, null);
    outbox.retryAll();

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("é")).containsExactly("budi", "budi");
    assertThat(rejectedReports("é")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"dismissal, ani", "row, budi", "request, budi", "request, ani"})
  void invalidCorrectionWithholdsNewEmailsUntilItIsResolved(String by, String recipient) {
    api.post("/payments", json("A", PAID));
    insert("shipment", "A", SHIPMENT);
    insert("correction", "A", correctionTo("@"));
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("failed", "failed", "done");
    loseRejectedReports("A");
    reader.keepCorrectionsRejected(connection);
    assertThat(correctionFailed("A")).isTrue();
    assertThat(api.get("/corrected-orders").json().get("failedCorrections").toString())
        .contains(prefix + "A");

    switch (by) {
      case "dismissal" -> outbox.dismiss(2);
      case "row" -> insert("correction", "A", correctionTo(recipient));
      default -> api.post("/corrections", json("A", correctionTo(recipient)));
    }
    outbox.retryAll();

    assertThat(drain().getFirst()).isEqualTo("done");
    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", recipient);
    reader.keepCorrectionsRejected(connection);
    assertThat(correctionFailed("A")).isFalse();
  }

  @Test
  void lostRowsAreRecoveredBeforeNewOnesWhateverTheirIds() throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "A", PAID);
    insert("payment", "kept", PAID);
    drain();
    insert("payment", "A", PAID);
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    late.commit();
    insert("shipment", "A", SHIPMENT.replace("}", ", \"shippedAt\": \"2026-01-01T00:00:00Z\"}"));

    assertThat(recovery.unchecked()).isPresent();
    assertThat(recovery.isCompared()).isFalse();
    assertThat(drain()).containsOnly("done");
    assertThat(recovery.isCompared()).isTrue();

    assertThat(accepted).containsExactly(3L, 4L, 1L, 5L);
    assertThat(recipients("A")).containsExactly("budi", "budi");
    assertThat(headers("A").getFirst()).contains("kabar-recovered-from");
    assertThat(headers("A").getLast()).contains("kabar-taken-at", "kabar-ignore-reported-time");
    assertThat(recovery.unchecked()).isEmpty();
    assertThat(Instant.parse(orderView("A", "customer").at("/addressState/confirmedAt").asString()))
        .isBefore(
            api.sql()
                .queryForObject("select max(at) from outbox_audit", OffsetDateTime.class)
                .toInstant());
  }

  @ParameterizedTest
  @CsvSource({"payload = null, failed", "waited_ms = 0, done", "request, done"})
  void restoreThatTheTableCannotMakeUpForStaysUnchecked(String cause, String status) {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    if (cause.equals("request")) {
      api.post("/payments", json("other", PAID));
    } else {
      shop.execute("update kabar_outbox set " + cause);
    }
    insert("payment", "dated", PAID.replace("}", ", \"paidAt\": \"2026-01-01T00:00:00Z\"}"));
    insert("payment", "undated", PAID);
    shop.execute("update kabar_outbox set created_at = '2026-02-15 12:00:00' where id = 3");

    assertThat(drain()).containsExactly(status, "done", "done");

    assertThat(rejectedReports("A")).isEqualTo(status.equals("failed") ? 1 : 0);
    assertThat(headers("dated").getFirst()).doesNotContain("kabar-ignore-reported-time");
    assertThat(headers("undated").getFirst()).contains("kabar-ignore-reported-time");
    assertThat(events("undated").getFirst()).contains("\"paidAt\":\"2026-02-1");
    assertThat(api.get("/shop-outbox").text("unchecked/from")).startsWith("2026-01-01");
    assertThat(api.post("/shop-outbox/accept-restore", "").status()).isEqualTo(401);
    api.post("/shop-outbox/accept-restore", "", Shop.operator());
    assertThat(recovery.unchecked()).isEmpty();
  }

  @Test
  void recoveredCorrectionDoesNotUndoALaterRequest() {
    insert("payment", "A", PAID);
    drain();
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    api.post("/corrections", json("A", correctionTo("citra")));
    insert("shipment", "A", SHIPMENT.replace("}", ", \"customerEmail\": \"budi@example.com\"}"));

    assertThat(drain()).containsOnly("done");

    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", "citra");
    assertThat(recovery.unchecked()).as("the shop corrects over HTTP").isPresent();
  }

  @Test
  void rebuiltEventOfARowFromBeforeARestoreKeepsItsOrigin() {
    insert("payment", "lost", PAID);
    drainOnAServerThatIsLost();
    insert("payment", "new", PAID);
    shop.execute("update kabar_outbox set created_at = '2026-02-15 12:00:00' where id = 2");
    drain();

    assertThat(rebuiltEvent("lost")).contains("kabar-recovered-from");
    assertThat(rebuiltEvent("new")).contains("kabar-taken-at", "kabar-ignore-reported-time");

    UUID notInFeed = UUID.randomUUID();
    api.sql().update("insert into event_origin (event_id, headers) values (?, '{}')", notInFeed);
    api.sql().update("update event_origin set stored_at = now() - interval '46 days'");
    recovery.prune(0);
    assertThat(rebuiltEvent("lost")).contains("kabar-recovered-from");
    assertThat(api.sql().queryForList("select event_id from event_origin", UUID.class))
        .doesNotContain(notInFeed);
  }

  private String rebuiltEvent(String order) {
    String id =
        api.sql()
            .queryForObject(
                "select id::text from outbox_event where payload ->> 'orderNumber' = ?",
                String.class,
                prefix + order);
    return await()
        .until(
            () -> {
              api.get("/events"); // adds a page of new events to the feed
              return api.get("/events/" + id).json().path("headers");
            },
            headers -> !headers.isMissingNode())
        .toString();
  }

  @ParameterizedTest
  @CsvSource({"refused, 08001", "locked, 55P03"})
  void recoveredRowStaysAheadOfItsRepeatAfterAFailure(String cause, String sqlState) {
    insert("email", "A", STANDALONE_EMAIL);
    drainOnAServerThatIsLost();
    insert("email", "A", STANDALONE_EMAIL);
    interceptor =
        _ -> {
          throw new CannotCreateTransactionException("down", new SQLException(cause, sqlState));
        };
    reader.poll(connection);
    interceptor = _ -> null;

    drain();

    assertThat(accepted).containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, Claim.BATCH_SIZE + 1})
  void lostRowOfALockedOrderHoldsBackOnlyThatOrder(int others) throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "A", PAID);
    for (int i = 0; i < others; i++) {
      insert(late, "payment", "B", PAID);
    }
    long lost = others + 2L;
    insert("payment", "A", PAID);
    insert("refund", "A", REFUND);
    drainOnAServerThatIsLost();
    late.commit();
    interceptor =
        id -> {
          if (id == lost) {
            throw new CannotAcquireLockException("locked", new SQLException("locked", "55P03"));
          }
          return new Outcome.Accepted(List.of());
        };

    drain();
    assertThat(accepted).hasSize(others).doesNotContain(1L, lost + 1);

    acceptWithoutApplying();
    shop.execute("update kabar_outbox set due_ms = 1 where status = 'waiting'");
    drain();
    assertThat(accepted).endsWith(lost, lost + 1, 1L);
  }

  @Test
  @Tag("slow")
  void postponedRowFollowsTheLostRowsOfItsOrderAcrossBatches() {
    insert("payment", "A", PAID);
    insertMany(49, "email", "alone", STANDALONE_EMAIL + " ".repeat(100_000));
    insert("refund", "A", REFUND);
    insert("refund", "A", REFUND);
    interceptor = id -> id == 52 ? new Outcome.Early("early") : new Outcome.Accepted(List.of());
    drainAndLoseTheServer();

    acceptWithoutApplying();
    drain();

    assertThat(accepted).containsSubsequence(1L, 51L, 52L);
  }

  @Test
  void batchIsReadOnce() {
    insert("payment", "A", PAID);
    insert("email", "alone", STANDALONE_EMAIL + " ".repeat(50_000));
    ShopConnection counted = Mockito.spy(connection);

    reader.poll(counted);

    assertThat(column("status")).containsExactly("done", "done");
    Mockito.verify(counted).sql(ShopOutboxSql.READ);
    Mockito.verify(counted, Mockito.never()).sql(ShopOutboxSql.READ_FROM_ORDER_NUMBER);
  }

  @Test
  @Tag("slow")
  void batchOfMessagesEndsAtItsByteBudgetAndGetsFewerWorkers() {
    insertMany(60, "email", "alone", STANDALONE_EMAIL + " ".repeat(100_000));
    acceptWithoutApplying();
    RowWorkers workers = Mockito.spy(workers());
    reader =
        new ShopOutboxReader(
            settings(kabar), recovery, reports, erasures(kabar), secrets(), changes, workers);

    drain();
    insert("payment", "A", PAID);
    drain();

    assertThat(column("status")).hasSize(61).containsOnly("done");
    assertThat(Mockito.mockingDetails(workers).getInvocations())
        .map(run -> Arrays.asList(run.getArguments()).subList(0, 2))
        .as("the sequences of each batch, and whether its rows are small")
        .containsExactly(List.of(50, false), List.of(10, false), List.of(1, true));
  }

  @Test
  void idleHousekeepingWritesNothingButNoticesALostServer() {
    var lost = new LostRows(recovery, reports, erasures(kabar), changes, Duration.ofDays(7));
    String version = "select xmin::text from row_comparison";
    lost.reopen(connection);
    String before = api.sql().queryForObject(version, String.class);

    lost.confirm(connection);

    assertThat(api.sql().queryForObject(version, String.class)).isEqualTo(before);
    drainOnAServerThatIsLost();
    drain();
    assertThatThrownBy(() -> lost.confirm(connection)).isInstanceOf(KabarUnavailable.class);
  }

  @Test
  void idlePollIsOneQueryThatFindsNewAndDueRows() {
    ShopConnection counted = Mockito.spy(connection);
    insertDone("refund", "A", REFUND);
    shop.execute("update kabar_outbox set due_ms = due_ms + 3600000");

    await() // a full poll follows every ten seconds
        .untilAsserted(
            () -> {
              Mockito.clearInvocations(counted);
              reader.pollUnlessIdle(counted);
              Mockito.verify(counted, Mockito.never()).inTransaction(Mockito.any());
            });

    insert("payment", "B", PAID);
    assertThat(reader.pollUnlessIdle(counted)).isZero();
    assertThat(reader.pollUnlessIdle(counted)).isPositive();
    shop.execute("update kabar_outbox set due_ms = due_ms - 7200000 where id = 1");
    assertThat(reader.pollUnlessIdle(counted)).isZero();
  }

  @Test
  void newInstallationFailsNoOldRow() {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    shop.execute("update kabar_outbox set payload = null");
    api.sql().update("update row_comparison set compared_ms = null");

    assertThat(drain()).containsExactly("done");
  }

  /** Version 0.4.0 writes only these tables. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into applied_correction select id, '2@0' from orders where order_number = ?",
        "insert into address_confirmation select id, now(), now(), '{}' from orders where order_number = ?"
      })
  void correctionOfAnOlderVersionOutranksAFailedRow(String correction) {
    api.post("/payments", json("A", PAID));
    insert("correction", "A", correctionTo("@"));
    shop.execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");
    drain();
    assertThat(correctionFailed("A")).isTrue();

    api.sql().update(correction.replace("@0", "@" + System.currentTimeMillis()), prefix + "A");

    assertThat(correctionFailed("A")).isFalse();
  }

  @Test
  void markIsCommittedBeforeEachAttemptAndRemovedIfTheFirstIsRejected() {
    insert("payment", "A", PAID);
    List<String> committed = new CopyOnWriteArrayList<>();
    interceptor =
        _ -> {
          committed.addAll(column("warnings"));
          return committed.size() == 1 ? new Outcome.Rejected("failed") : null;
        };
    drain();
    assertThat(column("warnings")).containsOnlyNulls();
    outbox.retryAll();

    assertThat(drain()).containsExactly("done");
    assertThat(committed).hasSize(2).allMatch(mark -> mark.startsWith("taken:"));
    assertThat(headers("A").getFirst())
        .contains(
            Instant.ofEpochMilli(requireNonNull(Taken.parse(committed.getLast())).at()).toString());
    assertThat(column("warnings")).containsOnlyNulls();
  }

  @ParameterizedTest
  @ValueSource(strings = {"taken:1000", "lost:1000", "lost:99999999999999"})
  void rejectedRowKeepsItsMarkIfALostServerMayHaveAppliedIt(String mark) {
    insert("payment", "A", PAID);
    shop.execute("update kabar_outbox set warnings = '" + mark + "'");
    interceptor = _ -> new Outcome.Rejected("failed");

    assertThat(drain()).containsExactly("failed");

    assertThat(column("warnings")).containsExactly(mark);
  }

  @Test
  void recoveredRowIsDatedByKabarsClockIfTheShopsIsAhead() {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    RecoveryState behind = Mockito.spy(recovery);
    Instant kabarsTime = Instant.now().minus(Duration.ofHours(2));
    Mockito.doReturn(kabarsTime.toEpochMilli()).when(behind).now();
    reader =
        new ShopOutboxReader(
            settings(kabar), behind, reports, erasures(kabar), secrets(), changes, workers());

    drain();

    JsonNode headers = JsonMapper.shared().readTree(headers("A").getFirst());
    assertThat(Instant.parse(headers.path("kabar-recovered-from").asString()))
        .isBeforeOrEqualTo(kabarsTime);
  }

  @Test
  void recoveredRowHasATimeOfTakingOnlyIfItsCreationIsPlausible() {
    insert("payment", "utc", PAID);
    insert("payment", "local", PAID);
    shop.execute(
        "update kabar_outbox set created_at = created_at + interval '7' hour where id = 2");
    drainOnAServerThatIsLost();

    drain();

    assertThat(headers("utc").getFirst()).contains("kabar-recovered-from", "kabar-taken-at");
    assertThat(headers("local").getFirst())
        .contains("kabar-recovered-from")
        .doesNotContain("kabar-taken-at");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          select declare_shop_restore()                 | true
          update row_comparison set untraced_at = now() | true
          a request                                     | false
          """)
  void unfinishedRowsOfARestoredShopMayHaveBeenMailed(String afterRestore, boolean inDoubt) {
    insert("payment", "failed", PAID);
    interceptor = _ -> new Outcome.Rejected("failed");
    drain();
    drainOnAServerThatIsLost();
    insert("payment", "unread", PAID);
    if (inDoubt) {
      api.sql().execute(afterRestore);
    } else {
      api.post("/payments", json("other", PAID));
    }

    drain();
    insert("payment", "later", PAID);
    outbox.retryAll();

    assertThat(drain()).containsOnly("done");
    assertThat(List.of("failed", "unread"))
        .allMatch(order -> headers(order).getFirst().contains("kabar-recovered-from") == inDoubt);
    assertThat(headers("later").getFirst()).doesNotContain("kabar-recovered-from");
    assertThat(recovery.unchecked()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oldRestoreStaysUncheckedOnlyIfItWasSoWithin45Days(boolean unchecked) {
    drainOnAServerThatIsLost();
    drain();
    api.sql()
        .update("update outbox_audit set at = at - interval '46 days' where action = 'restore'");
    api.sql().update("update row_comparison set older_version_at = null");
    if (unchecked) {
      recovery.recordUntracedReport();
    }

    recovery.prune(0);
    recovery.recordUntracedReport();

    assertThat(recovery.unchecked().isPresent()).isEqualTo(unchecked);
  }

  /** The waiting rows become done, and the running reader finds a database that lacks them. */
  private void drainOnAServerThatIsLost() {
    acceptWithoutApplying();
    drainAndLoseTheServer();
  }

  private void drainAndLoseTheServer() {
    api.sql().execute("create table applied_backup as table applied_row");
    drain();
    interceptor = _ -> null;
    accepted.clear();
    api.sql()
        .execute(
            """
        truncate applied_row;
        insert into applied_row table applied_backup;
        drop table applied_backup;
        update row_comparison set untraced_at = null, compared_ms = compared_ms - 1;
        insert into outbox_audit (operator, action, selected, count) values ('test', 'restore', '2026-01-01T00:00Z', 0)
        """);
    closing(() -> api.sql().execute("delete from outbox_audit where action like '%restore'"));
  }

  private List<String> headers(String order) {
    return api.sql()
        .queryForList(
            "select headers::text from outbox_event where payload ->> 'orderNumber' = ? order by position",
            String.class,
            prefix + order);
  }

  @Test
  void prunesOldDoneRowsAndThePayloadsOfOldFailedRows() {
    insertMany(600, "payment", "A", PAID);
    shop.execute("update kabar_outbox set status = 'done', due_ms = 1");
    insert("payment", "B", PAID);
    insertMany(2, "nonsense", "C", PAID);
    drain();
    shop.execute("update kabar_outbox set processed_at = '2020-01-01' where id = 602");

    assertThat(Pruner.prune(connection, Duration.ofMinutes(30))).isTrue();
    assertThat(Pruner.prune(connection, Duration.ofMinutes(30))).isFalse();

    assertThat(column("status")).containsExactly("done", "failed", "failed");
    var cursor = new DoneRows(0);
    Pruner.erasePayloads(connection, cursor, Duration.ofDays(2));
    assertThat(column("payload").getFirst()).isNotNull();
    Pruner.erasePayloads(connection, cursor, Duration.ZERO);
    assertThat(column("payload")).containsExactly(null, null, json("C", PAID));
    assertThat(outbox.retryAll()).isEqualTo(1);
  }

  @Test
  void costOfAPollGrowsNeitherWithDoneRowsNorWithTheBacklog() {
    acceptWithoutApplying();
    shop.execute(series(10_000, "(status, due_ms)", "'done', 4000000000000"));
    insert("payment", "A", PAID);
    connection.inTransaction(now -> now); // checks the key, and MySQL counts its catalog's rows
    long before = rowsRead(connection);
    reader.poll(connection);
    reader.poll(connection);
    Pruner.prune(connection, Duration.ofDays(1));
    assertThat(rowsRead(connection) - before).isBetween(1L, 100L);

    shop.execute(series(10_000, "(type)", "'payment'"));
    before = rowsRead(connection);
    reader.poll(connection);
    assertThat(rowsRead(connection) - before).isBetween(200L, 3000L);
  }

  @Test
  void serverEndsTheTransactionOfASilentInstance() {
    Long seconds =
        connection.inTransaction(
            _ -> connection.sql(idleTimeoutQuery()).query(Long.class).single());

    assertThat(seconds).isEqualTo(20);
  }

  @Test
  void stopWaitsForTheBatchInFlight() {
    insert("payment", "A", PAID);
    CompletableFuture<Boolean> applying = new CompletableFuture<>();
    interceptor =
        _ -> {
          applying.complete(true);
          await().until(() -> !reader.isRunning());
          return null;
        };
    reader.start();
    await().until(applying::isDone);

    reader.stop();

    assertThat(column("status")).containsExactly("done");
  }

  @Test
  void spareConnectionIsReusedUntilItBreaks() {
    var spare = new SpareConnection(settings(kabar));
    closing(spare::close);
    ShopConnection first = spare.use(it -> it);
    assertThat(spare.<ShopConnection>use(it -> it)).isSameAs(first);

    terminateKabarSessions();

    assertThat(spare.<Long>use(it -> it.inTransaction(now -> now))).isPositive();
  }

  @Test
  void doctorNamesCauseAndFix() {
    assertThat(doctor(kabar)).singleElement().extracting(Finding::severity).isEqualTo(Severity.OK);
    assertThat(doctor(new Database(kabar.jdbcUrl(), kabar.user(), "wrong-secret")).toString())
        .contains("rejects the login", "orders.shop-outbox.password")
        .doesNotContain("wrong-secret");

    shop.execute(
        "insert into kabar_outbox (status, created_at) values ('failed', '2020-01-01'), ('waiting', '2020-01-01')");
    assertThat(doctor(kabar).toString())
        .contains("Failed rows in kabar_outbox: 1", "exceeds orders.shop-outbox.max-wait");

    administer("revoke delete on kabar_outbox from " + kabar.user());
    assertThat(doctor(kabar).toString()).contains("lacks a privilege");
    administer("alter table kabar_outbox drop column warnings");
    assertThat(doctor(kabar).toString()).contains("is missing", "warnings");
    administer("drop table kabar_outbox");
    assertThat(doctor(kabar).toString()).contains("is missing", "examples/sql");
    assertThat(outbox.backlog().problem()).contains("is missing");
  }

  @Test
  void readerLogsAnIncidentOnceAndRecovers(CapturedOutput log) {
    insert("payment", "A", PAID);
    ShopOutboxHealth health = new ShopOutboxHealth(settings(kabar), reader);
    setReadOnly(true);
    try {
      reader.start();
      await().until(() -> health.health().getStatus().getCode().equals("READ_ONLY"));
      Fault first = reader.fault().orElseThrow();
      await().untilAsserted(() -> assertThat(reader.fault()).get().isNotSameAs(first));
      assertThat(accepted).isEmpty();
    } finally {
      setReadOnly(false);
    }

    await().until(() -> health.health().getStatus().getCode().equals("UP"));
    assertThat(column("status")).containsExactly("done");
    assertThat(log).containsOnlyOnce("Reading the shop's outbox failed").contains("works again");
  }

  @Test
  void missingDeletePrivilegeStopsOnlyThePruning() {
    administer("revoke delete on kabar_outbox from " + kabar.user());
    reader.start();
    await()
        .until(() -> reader.fault().map(Fault::kind).equals(Optional.of(Fault.Kind.ACCESS_DENIED)));

    insert("payment", "A", PAID);

    await().until(() -> column("status").equals(List.of("done")));
  }

  @Test
  void erasureBlanksThePersonsRowsOfEveryStatus() {
    String paid = PAID.replace("ani", prefix + "x");
    String large = paid.replace("{", "{\"data\": {\"a\": \"" + "a".repeat(20_000) + "\"}, ");
    insertDone("payment", "A", paid);
    insertDone("refund", "A", REFUND);
    insertDone("email", "E", STANDALONE_EMAIL.replace("stock", prefix + "X"));
    insert("payment", "B", paid.replace("}", ",,"));
    drain();
    insert("refund", "C", REFUND);
    insert("payment", "C", large.replace("@", "\\u0040"));
    insert("payment", "D", PAID.replace("ani", "other." + prefix + "x"));

    assertThat(erase(kabar, false)).isEqualTo(new RowErasures.Result(6, null));

    assertThat(column("payload").subList(0, 6)).containsOnlyNulls();
    assertThat(drain()).containsOnly("done");
    assertThat(rejectedReports("B")).isZero();
    assertThat(events("C")).isEmpty();
    assertThat(events("D")).hasSize(1);
  }

  @Test
  void erasureAlsoBlanksLaterRowsOfTheOrder() {
    insertDone("payment", "A", PAID.replace("ani", prefix + "x"));
    erase(kabar, false);

    insertDone("refund", "A", REFUND);
    insertDone("email", "A", ORDER_EMAIL);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("error")).containsOnly("erased");
    assertThat(column("warnings").subList(1, 3)).allMatch(it -> it.contains("was erased"));
  }

  @Test
  void erasureLeavesAnotherPersonsFailedRowWithTheSameNumber() {
    insertDone("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("payment", "A", PAID);
    drain();

    erase(kabar, false);

    assertThat(column("payload")).containsExactly(null, json("A", PAID));
    assertThat(rejectedReports("A")).isOne();
  }

  @Test
  void erasureDoesNotRedirectACorrectionBackToTheAddress() {
    String correction = "{\"orderNumber\": \"#\", \"customerEmail\": \"ani@example.com\"}";
    insertDone("payment", "A", PAID.replace("ani", prefix + "x"));
    insertDone("correction", "A", correction);
    insert("correction", "A", correction.replace("ani", prefix + "x"));

    erase(kabar, true);

    assertThat(column("status")).containsExactly("done", "done", "failed");
  }

  @Test
  void erasureOfAFormerAddressIsRejectedWhileItsCorrectionIsFailed() {
    insertDone("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("correction", "A", "{\"orderNumber\": \"#\"}");
    drain();
    String request = json("x", "{\"address\": \"#@example.com\", \"formerOnly\": true}");

    assertThat(api.post("/erasures", request, Shop.operator()).type())
        .isEqualTo("address-in-doubt");
    assertThat(api.post("/erasures/preview", request, Shop.operator()).body())
        .contains(prefix + "A");
  }

  @Test
  void erasureOfAFormerAddressLeavesTheOrdersRowsUsable() {
    String paid = PAID.replace("ani", prefix + "x");
    String correction = "{\"orderNumber\": \"#\", \"customerEmail\": \"right@example.com\"}";
    insertDone("payment", "A", paid);
    insertDone("correction", "A", correction);
    insert(
        "refund",
        "A",
        REFUND.replace("}", ", \"customerEmail\": \"" + prefix + "x@example.com\"}"));
    insert("payment", "B", paid);
    insert("correction", "B", correction);

    erase(kabar, true);

    assertThat(column("payload")).allMatch(it -> it.contains("right@") && !it.contains("x@"));
    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).hasSize(2);
    assertThat(events("B")).singleElement().asString().contains("right@");

    String refund = REFUND.replace("}", ", \"customerEmail\": \"%s@example.com\"}");
    insert("refund", "B", refund.formatted("stranger"));
    insert("refund", "B", refund.formatted(prefix + "x"));
    assertThat(drain()).endsWith("failed", "done");
    assertThat(recipients("B")).containsExactly("right", "right");
  }

  @Test
  void erasureFailsAWaitingCorrectionToTheAddress() {
    insertDone("payment", "A", PAID);
    insert(
        "correction",
        "A",
        "{\"orderNumber\": \"#\", \"customerEmail\": \"" + prefix + "x@example.com\"}");

    erase(kabar, false);

    assertThat(column("status")).containsExactly("done", "failed");
    assertThat(column("payload")).containsExactly(json("A", PAID), null);
  }

  @Test
  void erasureThatCannotReachTheShopPrecedesTheNextPollAndSparesLaterOrders() {
    String paid = PAID.replace("ani", prefix + "x");
    insert("payment", "A", paid);

    assertThat(erase(kabar.as("nobody"), false).pending()).isNotNull();
    assertThat(api.database().columnsWith(prefix + "x")).isEmpty();
    insert("payment", "B", paid);
    shop.execute(
        "update kabar_outbox set created_at = created_at + interval '1' minute where id = 2");
    reader.start();

    await().until(() -> column("status"), List.of("done", "done")::equals);
    assertThat(events("A")).isEmpty();
    assertThat(events("B")).hasSize(1);
    await().until(this::erasuresAreFinished);
  }

  @Test
  void readerWaitsForTheErasureOfUnfinishedRowsOnly() {
    String paid = PAID.replace("ani", prefix + "x");
    insertDone("payment", "A", paid);
    insert("payment", "B", paid);
    insert("payment", "C", PAID);
    erase(kabar.as("nobody"), false);
    var doneRowMayBeErased = new CompletableFuture<Boolean>();
    closing(() -> doneRowMayBeErased.complete(true));
    beforeDismissal =
        id -> {
          if (id == 1) {
            doneRowMayBeErased.join();
          }
        };

    reader.start();

    await().until(() -> column("status"), List.of("done", "done", "done")::equals);
    assertThat(accepted).containsExactly(1L, 3L);
    assertThat(column("payload")).containsExactly(json("A", paid), null, json("C", PAID));
    doneRowMayBeErased.complete(true);
    await().until(this::erasuresAreFinished);
    assertThat(column("payload")).containsExactly(null, null, json("C", PAID));
  }

  @Test
  void recoveryWaitsForTheErasureOfDoneRows() {
    insert("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("payment", "B", PAID);
    drainOnAServerThatIsLost();
    erase(kabar.as("nobody"), false);

    drain();

    assertThat(accepted).containsExactly(2L);
    assertThat(erasuresAreFinished()).isTrue();
  }

  @Test
  void erasureOfAFormerAddressKeepsAWaitingRowWhoseOrderIsLost() {
    String former = "\"customerEmail\": \"" + prefix + "x@example.com\"";
    insert("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    insert("refund", "A", REFUND.replace("}", ", " + former + "}"));

    erase(kabar, true);

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
  }

  @Test
  void onePassServesAllWaitingErasures() {
    for (int i = 0; i < 12; i++) {
      insert("email", "E" + i, STANDALONE_EMAIL.replace("stock", prefix + i));
      erasures(kabar.as("nobody")).erase(new EmailAddress(prefix + i + "@example.com"), false);
    }
    ShopConnection counted = Mockito.spy(connection);

    erasures(kabar).finish(counted);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(erasuresAreFinished()).isTrue();
    Mockito.verify(counted).sql(ShopOutboxSql.READ + " order by id");
  }

  @Test
  void erasuresThatShareAnOrderAreAllCompleted() {
    insert("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("correction", "A", correctionTo(prefix + "y"));
    insert("payment", "B", PAID.replace("ani", prefix + "y"));
    for (String name : List.of("x", "y")) {
      erasures(kabar.as("nobody")).erase(new EmailAddress(prefix + name + "@example.com"), false);
    }

    erasures(kabar).finish(connection);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(erasuresAreFinished()).isTrue();
  }

  @Test
  void erasureOfAFormerAddressDoesNotWriteBackAnotherErasedAddress() {
    insert("payment", "A", PAID.replace("ani", prefix + "x"));
    insert("correction", "A", correctionTo(prefix + "y"));
    drainOnAServerThatIsLost();
    erasures(kabar.as("nobody")).erase(new EmailAddress(prefix + "x@example.com"), true);
    erasures(kabar.as("nobody")).erase(new EmailAddress(prefix + "y@example.com"), false);

    erasures(kabar).finish(connection);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(drain()).containsOnly("done");
  }

  @Test
  void recoveryWaitsForAnErasureThatHasFailed() throws SQLException {
    insert("payment", "A", PAID.replace("ani", prefix + "x"));
    drainOnAServerThatIsLost();
    erasures(kabar.as("nobody")).erase(new EmailAddress(prefix + "x@example.com"), false);

    try (Connection own = shop.connect();
        Statement lock = own.createStatement()) {
      own.setAutoCommit(false);
      lock.execute("select id from kabar_outbox for update");
      assertThatThrownBy(() -> erasures(kabar).finish(connection))
          .isInstanceOf(DataAccessException.class);
      own.rollback();
    }

    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).isEmpty();
  }

  @Test
  void erasureFindsTheCustomerOfAMessageToStaffAlsoAfterTooManyFiles() {
    String about = ", \"customerEmail\": \"" + prefix + "x@example.com\"}";
    String quote = ", \"message\": {\"text\": \"" + prefix + "x@example.com\"}}";
    String files = ", " + GivenAttachments.field(reports.maxPayloadBytes() * 4 / 5);
    insert("email", "A", STANDALONE_EMAIL.replace("}", about));
    insert("email", "B", STANDALONE_EMAIL.replace("}", files + about));
    insert("email", "C", STANDALONE_EMAIL.replace("}", quote));
    String copy = ", " + GivenMessages.mime("To: " + prefix + "x@example.com") + "}";
    insert("email", "D", STANDALONE_EMAIL.replace("}", copy));

    erase(kabar, false);

    await().until(this::erasuresAreFinished);
    assertThat(column("left(payload, 1)")).containsExactly(null, null, "{", null);
  }

  private boolean erasuresAreFinished() {
    return api.sql().queryForList("select id from shop_erasure").isEmpty();
  }

  private void insertDone(String type, String order, String template) {
    insert(type, order, template);
    drain();
  }

  RowErasures.Result erase(Database database, boolean formerOnly) {
    String address = prefix + "x@example.com";
    String request = "{\"address\": \"%s\", \"formerOnly\": %s}".formatted(address, formerOnly);
    assertThat(api.post("/erasures", request, Shop.operator()).status()).isEqualTo(200);
    return erasures(database).erase(new EmailAddress(address), formerOnly);
  }

  private RowErasures erasures(Database database) {
    return new RowErasures(settings(database), JdbcClient.create(api.sql()), reports);
  }

  private Reports observed(Reports real) {
    Answer<Object> delegate = AdditionalAnswers.delegatesTo(real);
    Answer<Object> observer =
        call -> {
          if (call.getMethod().getName().equals("dismiss")) {
            beforeDismissal.accept(Row.idOf(call.getArgument(0)));
          }
          if (!call.getMethod().getName().equals("apply")) {
            return delegate.answer(call);
          }
          byte[] json = call.getArgument(1);
          if (json != null && json.length > real.maxPayloadBytes() + 1) {
            return new Outcome.Accepted(List.of("loaded beyond the limit"));
          }
          String key = call.<RowOrigin>getArgument(2).key();
          long id = Long.parseLong(key.substring(0, key.indexOf('@')));
          Object outcome = interceptor.apply(id);
          outcome = outcome == null ? delegate.answer(call) : outcome;
          if (outcome instanceof Outcome.Accepted) {
            accepted.add(id);
          }
          return outcome;
        };
    return Mockito.mock(Reports.class, Mockito.withSettings().stubOnly().defaultAnswer(observer));
  }

  private void acceptWithoutApplying() {
    interceptor = _ -> new Outcome.Accepted(List.of());
  }

  public static ShopOutboxSettings settings(Database database) {
    return settings(database, Duration.ofDays(2));
  }

  private static ShopOutboxSettings settings(Database database, Duration payloadRetention) {
    return new ShopOutboxSettings(
        database
            .jdbcUrl()
            .replace("jdbc:mariadb:", "jdbc:mysql:")
            .replace("?allowPublicKeyRetrieval=true", ""),
        database.user(),
        database.password(),
        MAX_WAIT,
        Duration.ofDays(7),
        payloadRetention);
  }

  ShopOutboxReader reader(Database database) {
    return reader(settings(database));
  }

  private ShopOutboxReader reader(ShopOutboxSettings settings) {
    ShopOutboxReader replica =
        new ShopOutboxReader(
            settings, recovery, reports, erasures(kabar), secrets(), changes, workers());
    closing(replica::stop);
    return replica;
  }

  private static RowWorkers workers() {
    return new RowWorkers(Mockito.mock(), 10);
  }

  SecretRows secrets() {
    return new SecretRows(JdbcClient.create(api.sql()), reports);
  }

  ShopOutbox outbox(Database database) {
    ShopOutbox opened = new ShopOutbox(settings(database), reports);
    closing(opened::close);
    return opened;
  }

  List<Finding> doctor(Database database) {
    return new ShopOutboxDiagnostic(settings(database), outbox(database), reader).run();
  }

  /** Kabar's role, with another name of this machine and other parameters in its URL. */
  Database at(String host, String parameters) {
    String url = kabar.jdbcUrl().replaceFirst("//[^:]+([^?]+).*", "//" + host + "$1");
    return new Database(url + "?" + parameters, kabar.user(), kabar.password());
  }

  static String queryAs(Database database, String query) {
    try (var own = new ShopConnection(settings(database))) {
      return own.inTransaction(_ -> own.sql(query).query().singleRow().toString());
    }
  }

  void assertLoginIsRejectedUntil(Database database, Runnable fix) {
    var time = new AtomicLong();
    Function<ShopOutboxSettings, Connection> connect = GivenHandshakes.limitedBy(time::get);
    assertThatThrownBy(() -> connect.apply(settings(database)))
        .hasMessageContainingAll("rejects the login", "has not expired");

    fix.run();

    assertThatThrownBy(() -> connect.apply(settings(database))).hasMessageContaining("pause");
    time.addAndGet(Duration.ofMinutes(5).toNanos());
    closing(connect.apply(settings(database)));
  }

  void assertTlsFails(Database database) {
    assertThat(doctor(database).toString()).as(database.jdbcUrl()).contains("No TLS connection");
  }

  <T extends AutoCloseable> T closing(T resource) {
    resources.add(resource);
    return resource;
  }

  /** Polls until no row is due, and returns the statuses. */
  List<String> drain() {
    for (int polls = 0; reader.poll(connection).isZero(); polls++) {
      assertThat(polls).as("polls").isLessThan(100);
    }
    return column("status");
  }

  private void almostExpire() {
    shop.execute(
        "update kabar_outbox set due_ms = 1, waited_ms = %s where status = 'waiting'"
            .formatted(MAX_WAIT.toMillis() - 1));
  }

  private Connection transaction() throws SQLException {
    Connection transaction = closing(shop.connect());
    transaction.setAutoCommit(false);
    return transaction;
  }

  String json(String order, String template) {
    return template.replace("#", prefix + order);
  }

  void insert(String type, String order, String template) {
    try (Connection own = shop.connect()) {
      insert(own, type, order, template);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private void insert(Connection transaction, String type, String order, String template)
      throws SQLException {
    try (PreparedStatement insert =
        transaction.prepareStatement("insert into kabar_outbox (type, payload) values (?, ?)")) {
      insert.setString(1, type);
      insert.setString(2, json(order, template));
      insert.execute();
    }
  }

  private void insertMany(int rows, String type, String order, String template) {
    shop.execute(
        series(rows, "(type, payload)", "'%s', '%s'".formatted(type, json(order, template))));
  }

  private static String series(int rows, String columns, String values) {
    return "insert into kabar_outbox "
        + columns
        + " values "
        + String.join(",", Collections.nCopies(rows, "(" + values + ")"));
  }

  List<String> column(String name) {
    return shop.texts("select " + name + " from kabar_outbox order by id");
  }

  List<String> events(String order) {
    return api.sql()
        .queryForList(
            "select payload::text from outbox_event where payload ->> 'orderNumber' = ?",
            String.class,
            prefix + order);
  }

  private int rejectedReports(String order) {
    return api.sql()
        .queryForList("select id from rejected_report where order_number = ?", prefix + order)
        .size();
  }

  static String correctionTo(String name) {
    return "{\"orderNumber\": \"#\", \"customerEmail\": \"" + name + "@example.com\"}";
  }

  List<String> recipients(String order) {
    return events(order).stream()
        .map(event -> event.replaceAll(".*\"customerEmail\":\"(\\w+)@.*", "$1"))
        .toList();
  }

  private JsonNode orderView(String order, String view) {
    String id = api.get("/orders?orderNumber=" + prefix + order).text("orders/0/id");
    return api.get("/orders/" + id + "/" + view).json();
  }

  private boolean correctionFailed(String order) {
    return orderView(order, "customer").at("/addressState/correctionFailed").booleanValue();
  }

  private void loseRejectedReports(String order) {
    api.sql().update("delete from rejected_report where order_number = ?", prefix + order);
  }
}
