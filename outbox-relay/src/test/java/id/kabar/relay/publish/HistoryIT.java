package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.Proof;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.Settings;
import id.kabar.relay.outbox.DatabaseSession;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.outbox.Watermarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random histories of appends, rollbacks, late commits, crashes, rejections and outages on a real
 * database and a broker that fails at random. Whatever happens: nothing is lost, nothing is marked
 * published that was not confirmed, and the events of an aggregate first arrive in the order of
 * their commits. {@code -Dkabar.history.seed -Dkabar.histories=1} duplicates the history of a seed.
 */
class HistoryIT {

  private static final int STEPS = Integer.getInteger("kabar.history.steps", 300);
  private static final int KEYS = 6;
  private static final List<FaultyBroker.Mode> MODES = List.of(FaultyBroker.Mode.values());

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final List<String> keys = keysOfTwoBuckets();
  private final FaultyBroker broker = new FaultyBroker();
  private final Watermarks watermarks = new Watermarks(Duration.ofDays(1)); // hides no mistake
  private final RelaySettings settings =
      Settings.of("routes.OrderPaid=t", "buckets=1", "max-buckets=1", "batch.size=7");
  private final GivenRelay given = new GivenRelay(outbox, settings, Map.of());
  private final List<Open> relays = new ArrayList<>();
  private final Map<String, Connection> writing = new LinkedHashMap<>();
  private final Map<String, List<UUID>> uncommitted = new HashMap<>();
  private final Map<String, List<UUID>> committed = new HashMap<>();
  private final Set<UUID> discarded = new HashSet<>();
  private Random random = new Random();
  private boolean crashing;

  /** One relay with its session. */
  private record Open(Connection connection, Outbox session, OutboxRelay relay) {}

  static LongStream seeds() {
    long first = Proof.seed("kabar.history.seed");
    return LongStream.range(first, first + Proof.size("kabar.histories", 2, 100));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void historyEndsWithEveryCommittedEventInOrderAndNothingElse(long seed) throws SQLException {
    random = new Random(seed);
    broker.seed(seed);
    try {
      for (int step = 0; step < STEPS; step++) {
        step();
      }
      finish();
      assertHistory("seed " + seed);
    } finally {
      for (Connection connection : writing.values()) {
        connection.close();
      }
      given.close();
    }
  }

  private void step() throws SQLException {
    switch (random.nextInt(13)) {
      case 0, 1, 2, 3 -> append();
      case 4, 5 -> end(true);
      case 6 -> end(false);
      case 7, 8, 9 -> batch();
      case 10 -> crash();
      case 11 -> broker.setMode(MODES.get(random.nextInt(MODES.size())));
      default -> makeRejectedDue();
    }
  }

  /** Writers of one aggregate take turns, so each key has one open transaction at most. */
  private void append() throws SQLException {
    String key = keys.get(random.nextInt(keys.size()));
    Connection connection = writing.get(key);
    if (connection == null) {
      connection = outbox.connect();
      connection.setAutoCommit(false);
      writing.put(key, connection);
    }
    UUID id = GivenOutbox.append(connection, "OrderPaid", key, "{}");
    uncommitted.computeIfAbsent(key, k -> new ArrayList<>()).add(id);
  }

  private void end(boolean commit) throws SQLException {
    if (writing.isEmpty()) {
      return;
    }
    List<String> open = new ArrayList<>(writing.keySet());
    String key = open.get(random.nextInt(open.size()));
    try (Connection connection = writing.remove(key)) {
      List<UUID> ids = uncommitted.remove(key);
      if (commit) {
        connection.commit();
        committed.computeIfAbsent(key, k -> new ArrayList<>()).addAll(ids);
      } else {
        connection.rollback();
      }
    }
  }

  private void batch() throws SQLException {
    while (relays.size() < 2) {
      relays.add(open());
    }
    Open relay = relays.get(random.nextInt(relays.size()));
    broker.onNextResponse(relay.connection(), crashing);
    try {
      relay.relay().relayOnce(relay.session());
    } catch (SQLException e) {
      relays.remove(relay);
      close(relay);
    }
    assertThat(broker.confirmed()).containsAll(archived());
  }

  /** The relay is gone after the broker's first confirmation and before it marks the event. */
  private void crash() throws SQLException {
    crashing = true;
    batch();
    crashing = false;
  }

  private List<UUID> archived() {
    return outbox.texts("select id from outbox_archive").stream().map(UUID::fromString).toList();
  }

  private Open open() throws SQLException {
    Connection connection = DatabaseSession.open(outbox.relay(), settings.timeouts(), "test");
    EventRecords records = new EventRecords(settings, topic -> null);
    Publisher publisher = new Publisher(broker::connect, records, settings.timeouts().batch());
    return new Open(
        connection, GivenOutbox.session(connection, watermarks), given.outboxRelay(publisher));
  }

  private static void close(Open relay) throws SQLException {
    relay.relay().close();
    relay.session().close();
  }

  private void makeRejectedDue() {
    outbox.execute(
        "update outbox_event set due_at = now() where attempts > 0 and parked_at is null");
    if (random.nextInt(4) == 0) {
      outbox.execute(
          "update outbox_event set attempts = 0, parked_at = null, due_at = null where parked_at is"
              + " not null");
    }
    if (random.nextInt(8) == 0) {
      outbox
          .texts("delete from outbox_event where parked_at is not null returning id")
          .forEach(id -> discarded.add(UUID.fromString(id)));
    }
  }

  /** All is well at last: what is open is committed, and everything flows. */
  private void finish() throws SQLException {
    while (!writing.isEmpty()) {
      end(true);
    }
    broker.setMode(FaultyBroker.Mode.HEALTHY);
    for (int batch = 0; batch < 1000 && outbox.pending() > 0; batch++) {
      outbox.execute(
          "update outbox_event set attempts = 0, parked_at = null, due_at = null where attempts >"
              + " 0");
      batch();
    }
    for (Open relay : relays) {
      close(relay);
    }
  }

  private void assertHistory(String seed) {
    assertThat(outbox.pending()).as(seed).isZero();
    Map<String, List<UUID>> expected = new HashMap<>();
    committed.forEach(
        (key, ids) ->
            expected.put(key, ids.stream().filter(id -> !discarded.contains(id)).toList()));
    Map<String, List<UUID>> arrived = broker.firstArrivals();
    discarded.forEach(id -> arrived.values().forEach(ids -> ids.remove(id)));
    List.of(expected, arrived).forEach(keys -> keys.values().removeIf(List::isEmpty));
    assertThat(arrived).as(seed).containsAllEntriesOf(expected).hasSameSizeAs(expected);
    assertThat(outbox.texts("select id from outbox_archive"))
        .as("%s: marked once each, and only what was confirmed", seed)
        .containsExactlyInAnyOrderElementsOf(
            expected.values().stream().flatMap(List::stream).map(UUID::toString).toList());
  }

  /** So few that events of several keys share a bucket. */
  private List<String> keysOfTwoBuckets() {
    return outbox.texts(
        "select 'k-' || n from generate_series(1, 5000) n where (hashtextextended('k-' || n, 0) &"
            + " 63) in (3, 4) limit "
            + KEYS);
  }
}
