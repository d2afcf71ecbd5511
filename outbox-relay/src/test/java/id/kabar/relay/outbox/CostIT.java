package id.kabar.relay.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.Proof;
import id.kabar.relay.Settings;
import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.publish.GivenRelay;
import id.kabar.relay.publish.GivenTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * What polling the outbox costs: its plans, and pages, as a busy machine does not matter to these.
 */
@Tag("slow")
class CostIT {

  private static final String MEASURE_BUCKETS =
      OutboxSql.load(OutboxMonitor.class, "measure_buckets.sql");
  private static final long SEARCH_LIMIT = 100_000;
  private static final int EVENTS = Proof.size("kabar.cost.events", 20_000, 1_000_000);
  private static final Pattern PAGES =
      Pattern.compile("Buffers: shared hit=(\\d+)(?: read=(\\d+))?");

  private static final Watermarks.Starts ZERO = new Watermarks(Duration.ofDays(1)).peek();

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void claimUnderAHeldSnapshotCostsAsMuchAsWithout() throws SQLException {
    try (Connection dump = outbox.owner().connect();
        Statement snapshot = dump.createStatement();
        GivenRelay relay = new GivenRelay(outbox, topic).start()) {
      dump.setAutoCommit(false);
      dump.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      snapshot.executeQuery("select count(*) from outbox_event").close();
      outbox.appendMany(1000, EVENTS / 1000);
      outbox.awaitPublished();
      await().until(() -> lowest(relay.watermarks) > EVENTS / 2);

      Watermarks.Starts marks = relay.watermarks.peek();
      long locking = pagesOfLock(marks);
      long reading = pagesOfRead(marks);
      long lockingFromZero = pagesOfLock(ZERO);
      long readingFromZero = pagesOfRead(ZERO);

      System.out.printf(
          "pages under a held snapshot: to lock %d, from zero %d; to read 8 buckets %d, from zero"
              + " %d%n",
          locking, lockingFromZero, reading, readingFromZero);
      assertThat(locking).isLessThan(1500);
      assertThat(lockingFromZero).as("what the watermarks save").isGreaterThan(4 * locking);
      assertThat(reading).isLessThan(500);
      assertThat(readingFromZero).as("what the watermarks save").isGreaterThan(4 * reading);
    }
  }

  private static long lowest(Watermarks watermarks) {
    return Arrays.stream(watermarks.peek().positions()).min().orElseThrow();
  }

  @Test
  void fewEventsInEveryBucketTakeFewBatches() throws SQLException {
    for (int bucket = 0; bucket < 64; bucket++) {
      outbox.append(outbox.keyInBucket(bucket));
    }
    try (GivenRelay relay = new GivenRelay(outbox, topic)) {
      assertThat(relay.relayUntilIdle()).as("8, 16, 32 and 8 buckets").isEqualTo(4);
    }
    assertThat(topic.ids()).hasSize(64);
  }

  @Test
  void claimAndMeasurementCostTheSameHoweverMuchWaits() throws SQLException {
    outbox.appendMany(1000, EVENTS / 1000);
    outbox.execute("vacuum analyze outbox_event");

    assertThat(pagesOfLock(ZERO)).isLessThan(1500);
    assertThat(pages(MEASURE_BUCKETS, ZERO.released(), ZERO.positions(), 200, 200))
        .as("200 index entries of each bucket, twice")
        .isLessThan(64 * 450);
  }

  @Test
  void backlogBehindAParkedEventIsSearchedOnlyOnce() throws SQLException {
    String held = outbox.keyInBucket(5);
    String neighbour = outbox.neighbourInBucket(5);
    outbox.append("OrderShipped", held, "{}"); // no route
    outbox.appendTo(held, EVENTS);
    outbox.execute("vacuum analyze outbox_event");
    // A second worker that connects late would reset the watermarks until the next event.
    try (GivenRelay relay = new GivenRelay(outbox, topic, "workers=1").start()) {
      outbox.append(neighbour);
      await().until(() -> outbox.archived() == 1);
      await().until(() -> relay.watermarks.peek().positions()[5] > EVENTS);

      long passed = pagesOfLock(relay.watermarks.peek());
      long walked = pagesOfLock(ZERO);
      System.out.printf(
          "claim behind %d held events: %d pages, once searched %d%n", EVENTS, walked, passed);
      assertThat(passed).isLessThan(1500);
      assertThat(walked)
          .as("what the watermark saves")
          .isGreaterThan(Math.min(EVENTS, SEARCH_LIMIT)); // no claim looks at more
      assertThat(outbox.pending()).isEqualTo(EVENTS + 1);
      await().until(() -> relay.monitor.last().parked() == 1);
    }
  }

  private long pagesOfLock(Watermarks.Starts starts) throws SQLException {
    return pages(
        OutboxSql.LOCK,
        starts.released(),
        starts.positions(),
        SEARCH_LIMIT,
        SEARCH_LIMIT,
        8,
        false);
  }

  /** Of the buckets 0 to 7. */
  private long pagesOfRead(Watermarks.Starts starts) throws SQLException {
    return pages(OutboxSql.READ, 4096, starts.released(), starts.positions(), SEARCH_LIMIT, 8 * 64);
  }

  private long pages(String sql, Object... parameters) throws SQLException {
    String values =
        Arrays.stream(parameters)
            .map(it -> it instanceof long[] array ? array(array) : it.toString())
            .collect(Collectors.joining(", "));
    try (Connection connection = simpleSession()) {
      var jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
      jdbc.execute("prepare measured as " + numbered(sql));
      String measure = "explain (analyze, buffers) execute measured (%s)".formatted(values);
      jdbc.queryForList(measure, String.class); // from now on everything is in memory
      Matcher buffers = PAGES.matcher(jdbc.queryForList(measure, String.class).toString());
      assertThat(buffers.find()).isTrue(); // the first are those of the top node
      return Long.parseLong(buffers.group(1))
          + (buffers.group(2) == null ? 0 : Long.parseLong(buffers.group(2)));
    }
  }

  private static String array(long[] numbers) {
    return Arrays.toString(numbers).replace("[", "'{").replace("]", "}'");
  }

  @Test
  void plansNeverReadTheWholeTableWhateverItsStatistics() throws SQLException {
    assertPlansUseIndexes("empty, never analyzed");
    outbox.execute("analyze outbox_event");
    assertPlansUseIndexes("empty, analyzed");
    outbox.appendMany(1000, 20);
    assertPlansUseIndexes("grown since");
    outbox.execute("analyze outbox_event");
    assertPlansUseIndexes("full");
    outbox.execute("update outbox_event set attempts = 1 where position % 100 = 0");
    outbox.execute("analyze outbox_event");
    assertPlansUseIndexes("with rejected events");
  }

  private void assertPlansUseIndexes(String state) throws SQLException {
    for (String sql :
        List.of(OutboxSql.LOCK, OutboxSql.READ, OutboxSql.MARK_PUBLISHED, MEASURE_BUCKETS)) {
      assertThat(plan(sql))
          .as("%s: %s", state, sql)
          .doesNotContain("Seq Scan on outbox_event")
          .doesNotContain("Bitmap");
    }
    assertThat(plan(OutboxSql.MARK_PUBLISHED))
        .as(state)
        .contains("TID Cond: (ctid = ANY", "Hash Join");
    for (String sql : List.of(OutboxSql.LOCK, OutboxSql.READ, MEASURE_BUCKETS)) {
      assertThat(plan(sql))
          .as(state)
          .contains("using outbox_event_refused", "using outbox_event_retried");
    }
  }

  /** The plan that a session keeps, whatever the parameters will be. */
  private String plan(String sql) throws SQLException {
    try (Connection connection = simpleSession()) {
      var jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
      jdbc.execute("prepare planned as " + numbered(sql));
      String nulls =
          sql.chars().filter(c -> c == '?').mapToObj(_ -> "null").collect(Collectors.joining(", "));
      return jdbc.queryForList("explain execute planned (" + nulls + ")", String.class).toString();
    }
  }

  private static String numbered(String sql) {
    int[] n = {0};
    return Pattern.compile("\\?").matcher(sql).replaceAll(mark -> "\\$" + ++n[0]);
  }

  /** A relay's session that takes statements as they stand, and has locked the first buckets. */
  private Connection simpleSession() throws SQLException {
    String url = outbox.relay().jdbcUrl();
    Connection connection =
        DatabaseSession.open(
            outbox
                .through(url + (url.contains("?") ? "&" : "?") + "preferQueryMode=simple")
                .relay(),
            Settings.defaults().timeouts(),
            "test");
    try (Statement statement = connection.createStatement()) {
      statement.execute("set relay.buckets = '{0,1,2,3,4,5,6,7}'");
    }
    return connection;
  }
}
