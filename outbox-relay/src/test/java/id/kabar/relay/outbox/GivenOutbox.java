package id.kabar.relay.outbox;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.relay.Settings;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A database of its own with the outbox tables as order-service's migration makes them. */
public final class GivenOutbox {

  /** Those of order-service that docs/outbox-schema.sql repeats. */
  public static final List<Path> MIGRATIONS =
      Stream.of(
              "V1__outbox.sql", "V10__outbox_operations.sql", "V360__outbox_replica_identities.sql")
          .map(Path.of("../order-service/src/main/resources/db/migration")::resolve)
          .toList();

  static {
    // Else a test waits a tenth of a second for what is there at once
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(20));
    Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
    System.setProperty("com.zaxxer.hikari.housekeeping.periodMs", "5000");
  }

  private final Database owner;
  private final Database relay;
  private final HikariDataSource connections;
  private final JdbcTemplate jdbc;

  private GivenOutbox(Database owner, Database relay, HikariDataSource connections) {
    this.owner = owner;
    this.relay = relay;
    this.connections = connections;
    this.jdbc = new JdbcTemplate(connections);
  }

  /** The same outbox, for relays that reach it by another address. */
  public GivenOutbox through(String jdbcUrl) {
    return new GivenOutbox(
        owner, new Database(jdbcUrl, relay.user(), relay.password()), connections);
  }

  public static GivenOutbox fresh() {
    GivenOutbox outbox = withoutTables();
    outbox.migrate();
    return outbox;
  }

  public static GivenOutbox withoutTables() {
    Database owner = TestPostgres.shared().freshDatabase("orders", "order_service");
    return new GivenOutbox(owner, owner.as("outbox_relay"), pool(owner, 20));
  }

  /** Nobody has to close it: what is idle for ten seconds leaves. */
  public static HikariDataSource pool(Database database, int size) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(database.jdbcUrl());
    pool.setUsername(database.user());
    pool.setPassword(database.password());
    pool.setMaximumPoolSize(size);
    pool.setMinimumIdle(0);
    pool.setIdleTimeout(10_000);
    pool.setInitializationFailTimeout(-1);
    return pool;
  }

  public void migrate() {
    migrate(MIGRATIONS);
  }

  void migrate(List<Path> migrations) {
    try {
      for (Path migration : migrations) {
        execute(Files.readString(migration).replace("${relay_role}", "outbox_relay"));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Database owner() {
    return owner;
  }

  public Database relay() {
    return relay;
  }

  /** A session as a relay's worker has it. */
  public Outbox session() throws SQLException {
    return session(new Watermarks(Duration.ofDays(1)));
  }

  public Outbox session(Watermarks watermarks) throws SQLException {
    return Outbox.open(relay, Settings.defaults().timeouts(), "test", watermarks);
  }

  /** A session on a connection that the test can abort. */
  public static Outbox session(Connection connection, Watermarks watermarks) {
    return new Outbox(connection, watermarks);
  }

  public DataSource dataSource() {
    return connections;
  }

  /** A session of the owner, which a test closes; as good as new, and much sooner there. */
  public Connection connect() throws SQLException {
    return connections.getConnection();
  }

  public void execute(String sql) {
    jdbc.execute(sql);
  }

  /** One event in a transaction of its own. */
  public UUID append(String key) {
    return append("OrderPaid", key, "{\"key\":\"%s\"}".formatted(key));
  }

  public UUID append(String eventType, String key, String payload) {
    return append(jdbc, eventType, key, payload);
  }

  /** One event in the caller's transaction. */
  public static UUID append(Connection connection, String eventType, String key, String payload) {
    var own = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    return append(own, eventType, key, payload);
  }

  private static UUID append(JdbcTemplate jdbc, String eventType, String key, String payload) {
    return jdbc.queryForObject(
        """
        insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
        values ('Order', ?, ?, ?::json) returning id
        """,
        UUID.class,
        key,
        eventType,
        payload);
  }

  /** {@code perKey} numbered events for each of {@code keys} keys, in one transaction. */
  public void appendMany(int keys, int perKey) {
    execute(
        """
        insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
        select 'Order', 'key-' || k, 'OrderPaid', json_build_object('key', 'key-' || k, 'n', n)
        from generate_series(1, %d) n, generate_series(1, %d) k
        """
            .formatted(perKey, keys));
  }

  /** So many events of one key, in one transaction. */
  public void appendTo(String key, int count) {
    execute(
        """
        insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
        select 'Order', '%s', 'OrderPaid', '{}' from generate_series(1, %d)
        """
            .formatted(key, count));
  }

  /** A text that lands in the given bucket. */
  public String keyInBucket(int bucket) {
    return keyInBucket("key-", bucket);
  }

  /** Another text that lands in the given bucket. */
  public String neighbourInBucket(int bucket) {
    return keyInBucket("n-", bucket);
  }

  private String keyInBucket(String prefix, int bucket) {
    return texts(
            """
            select '%1$s' || n from generate_series(1, 5000) n
            where (hashtextextended('%1$s' || n, 0) & 63) = %2$d order by n limit 1
            """
                .formatted(prefix, bucket))
        .getFirst();
  }

  public long pending() {
    return number("select count(*) from outbox_event");
  }

  public void awaitPublished() {
    await("the outbox is empty").until(() -> pending() == 0);
  }

  public long parked() {
    return number("select count(*) from outbox_event where parked_at is not null");
  }

  public long archived() {
    return number("select count(*) from outbox_archive");
  }

  /** The ids of each key in the order of their positions. */
  public Map<String, List<UUID>> archivedByKey() {
    return texts("select aggregate_id || ' ' || id from outbox_archive order by position").stream()
        .map(line -> line.split(" "))
        .collect(groupingBy(line -> line[0], mapping(line -> UUID.fromString(line[1]), toList())));
  }

  /** How many sessions of relays have a transaction open, as the relays' own role sees them. */
  public int batchesInFlight() {
    return relay
        .texts(
            """
            select pid from pg_stat_activity
            where datname = current_database() and application_name like 'outbox-relay-worker@%'
              and xact_start is not null
            """)
        .size();
  }

  public long number(String sql) {
    return jdbc.queryForObject(sql, Long.class);
  }

  public List<String> texts(String sql) {
    return jdbc.queryForList(sql, String.class);
  }
}
