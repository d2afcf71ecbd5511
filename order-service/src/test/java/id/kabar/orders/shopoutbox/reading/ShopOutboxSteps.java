package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operators.diagnostics.Finding;
import id.kabar.orders.Shop;
import id.kabar.orders.intake.recovery.AppliedRows;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.shopoutbox.RowOutcomes;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailOutcome;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.ExpiredAddresses;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.orders.shopoutbox.recovery.LostRows;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.secret.SecretRows;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.testservers.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mockito.Mockito;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** What the topics of {@link ShopOutboxContract} share: the state of a test, and its steps. */
interface ShopOutboxSteps {

  String PAID =
      "{\"orderNumber\": \"#\", \"customerEmail\": \"ani@example.com\", \"totalAmount\": 100}";
  String REFUND = "{\"orderNumber\": \"#\", \"reference\": \"R\", \"amount\": 10}";
  String SHIPMENT = "{\"orderNumber\": \"#\", \"reference\": \"S\"}";
  String ORDER_EMAIL = "{\"kind\": \"notice\", \"key\": \"#\", \"orderNumber\": \"#\"}";
  String STANDALONE_EMAIL = "{\"kind\": \"notice\", \"key\": \"#\", \"to\": \"stock@example.com\"}";
  Duration MAX_WAIT = Duration.ofHours(1);
  Duration POLL_INTERVAL = Duration.ofMillis(100);

  String script();

  /** Runs statements in the shop's database as its administrator. */
  void administer(String sql);

  void setReadOnly(boolean readOnly);

  void terminateKabarSessions();

  void useLatin1();

  /** The rows and index entries that this connection has read. */
  long rowsRead(ShopConnection connection);

  /** The seconds after which the server ends this transaction if its client is silent. */
  String idleTimeoutQuery();

  Shop api();

  /** The shop's own view of its database. */
  Database shop();

  /** The view of Kabar's role. */
  Database kabar();

  /** Keeps this test's order numbers, keys and addresses apart from those of other tests. */
  String prefix();

  ShopConnection connection();

  ReadingInstance reader();

  ShopOutbox outbox();

  RecoveryState recovery();

  ChangeRows changes();

  Reports realReports();

  /** Passes each row to the {@linkplain #intercept interceptor} first. */
  Reports reports();

  /** The ids of the rows that were accepted, in that order. */
  List<Long> accepted();

  /** The function gets a row's id. It returns its outcome, or null to have the row applied. */
  void intercept(Function<Long, @Nullable Outcome> interceptor);

  void beforeEachDismissal(Consumer<Long> beforeDismissal);

  void use(ReadingInstance reader);

  void use(ShopConnection connection);

  <T extends AutoCloseable> T closing(T resource);

  default String json(String order, String template) {
    return template.replace("#", prefix() + order);
  }

  default void insert(String type, String order, String template) {
    try (Connection own = shop().connect()) {
      insert(own, type, order, template);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  default void insert(Connection transaction, String type, String order, String template)
      throws SQLException {
    try (PreparedStatement insert =
        transaction.prepareStatement("insert into kabar_outbox (type, payload) values (?, ?)")) {
      insert.setString(1, type);
      insert.setString(2, json(order, template));
      insert.execute();
    }
  }

  default void insertMany(int rows, String type, String order, String template) {
    shop()
        .execute(
            series(rows, "(type, payload)", "'%s', '%s'".formatted(type, json(order, template))));
  }

  default String series(int rows, String columns, String values) {
    return "insert into kabar_outbox "
        + columns
        + " values "
        + String.join(",", Collections.nCopies(rows, "(" + values + ")"));
  }

  default void insertDone(String type, String order, String template) {
    insert(type, order, template);
    drain();
  }

  /** Polls until no row is due, and returns the statuses. */
  default List<String> drain() {
    for (int polls = 0; reader().poll(connection()); polls++) {
      assertThat(polls).as("polls").isLessThan(100);
    }
    return column("status");
  }

  default void almostExpire() {
    shop()
        .execute(
            "update kabar_outbox set due_ms = 1, waited_ms = %s where status = 'waiting'"
                .formatted(MAX_WAIT.toMillis() - 1));
  }

  default Connection transaction() throws SQLException {
    Connection transaction = closing(shop().connect());
    transaction.setAutoCommit(false);
    return transaction;
  }

  default void acceptWithoutApplying() {
    intercept(_ -> new Outcome.Accepted(List.of()));
  }

  /** The waiting rows become done, and the running reader finds a database that lacks them. */
  default void drainOnAServerThatIsLost() {
    acceptWithoutApplying();
    drainAndLoseTheServer();
  }

  default void drainAndLoseTheServer() {
    api().sql().execute("create table applied_backup as table applied_row");
    drain();
    intercept(_ -> null);
    accepted().clear();
    api()
        .sql()
        .execute(
            """
        truncate applied_row;
        insert into applied_row table applied_backup;
        drop table applied_backup;
        update row_comparison set untraced_at = null, compared_ms = compared_ms - 1;
        insert into outbox_audit (operator, action, selected, count) values ('test', 'restore', '2026-01-01T00:00Z', 0)
        """);
    closing(() -> api().sql().execute("delete from outbox_audit where action like '%restore'"));
  }

  default List<String> column(String name) {
    return shop().texts("select " + name + " from kabar_outbox order by id");
  }

  default List<String> events(String order) {
    return api()
        .sql()
        .queryForList(
            "select payload::text from outbox_event where payload ->> 'orderNumber' = ?",
            String.class,
            prefix() + order);
  }

  default int rejectedReports(String order) {
    return api()
        .sql()
        .queryForList("select id from rejected_report where order_number = ?", prefix() + order)
        .size();
  }

  default String correctionTo(String name) {
    return "{\"orderNumber\": \"#\", \"customerEmail\": \"" + name + "@example.com\"}";
  }

  default List<String> recipients(String order) {
    return events(order).stream()
        .map(event -> event.replaceAll(".*\"customerEmail\":\"(\\w+)@.*", "$1"))
        .toList();
  }

  default JsonNode orderView(String order, String view) {
    String id = api().get("/orders?orderNumber=" + prefix() + order).text("orders/0/id");
    return api().get("/orders/" + id + "/" + view).json();
  }

  default RowOutcomes outcomes(Database database) {
    return new RowOutcomes(outbox(database), JdbcClient.create(api().sql()), settings(database));
  }

  default void finish(RowOutcomes outcomes, String event, String outcome) {
    outcomes.add(List.of(new EmailOutcome(event, outcome)));
    outcomes.write();
  }

  default String eventId(String order, String type) {
    return api()
        .sql()
        .queryForObject(
            "select id::text from outbox_event where payload ->> 'orderNumber' = ? and event_type = ?",
            String.class,
            prefix() + order,
            type);
  }

  default RowErasures.Result erase(Database database, boolean formerOnly) {
    String address = prefix() + "x@example.com";
    String request = "{\"address\": \"%s\", \"formerOnly\": %s}".formatted(address, formerOnly);
    assertThat(api().post("/erasures", request, Shop.operator()).status()).isEqualTo(200);
    return erasures(database).erase(new EmailAddress(address), formerOnly);
  }

  default RowErasures erasures(Database database) {
    return new RowErasures(
        settings(database), JdbcClient.create(api().sql()), reports(), expiredAddresses());
  }

  default ExpiredAddresses expiredAddresses() {
    return new ExpiredAddresses(JdbcClient.create(api().sql()), reports());
  }

  default ReadingInstance reader(Database database) {
    return reader(settings(database));
  }

  default ReadingInstance reader(ShopOutboxSettings settings) {
    return reader(settings, recovery(), workers());
  }

  default ReadingInstance reader(
      ShopOutboxSettings settings, RecoveryState state, RowWorkers workers) {
    var outage = new KabarOutage();
    RowErasures erasures = erasures(kabar());
    var lost = new LostRows(state, appliedRows(), reports(), erasures, changes(), settings);
    var reader = new ShopOutboxReader(settings, reports(), state, lost, workers, outage);
    var housekeeping =
        new Housekeeping(
            settings, reports(), lost, erasures, expiredAddresses(), secrets(), changes(), outage);
    var loop = new ReaderLoop(settings, reader, housekeeping, state, outage);
    closing(loop::stop);
    return new ReadingInstance(loop, reader, housekeeping);
  }

  default AppliedRows appliedRows() {
    return new AppliedRows(JdbcClient.create(api().sql()));
  }

  default RowWorkers workers() {
    return new RowWorkers(Mockito.mock(), 10);
  }

  default SecretRows secrets() {
    return new SecretRows(JdbcClient.create(api().sql()), reports());
  }

  default ShopOutbox outbox(Database database) {
    ShopOutbox opened = new ShopOutbox(settings(database), reports());
    closing(opened::close);
    return opened;
  }

  default List<Finding> doctor(Database database) {
    return new ShopOutboxDiagnostic(settings(database), outbox(database), reader().loop()).run();
  }
}
