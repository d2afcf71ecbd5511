package id.kabar.benchmarks.outbox;

import id.kabar.benchmarks.report.Latencies;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Writes events to {@code outbox_event} at a fixed rate, one per transaction, whether or not the
 * relay keeps up.
 */
final class Writers {

  private static final int WRITERS = 8;
  private static final String INSERT =
      """
      insert into outbox_event (id, aggregate_type, aggregate_id, event_type, payload)
      values (?::uuid, 'Order', ?, 'OrderPaid', ?::json)
      """;

  private final RelayRun run;
  private final int first;
  private final double perSecond;
  private final Instant[] committed;
  private double seconds;

  private Writers(RelayRun run, double perSecond, Duration length) {
    this.run = run;
    this.perSecond = perSecond;
    this.committed = new Instant[(int) (perSecond * length.toMillis() / 1_000)];
    this.first = run.reserve(committed.length);
  }

  /** Returns when all are written. */
  static Writers write(RelayRun run, double perSecond, Duration length) throws Exception {
    Writers writers = new Writers(run, perSecond, length);
    try (WakeUpNotifier wakeUps =
            new WakeUpNotifier(run.database(), run.variant() == RelayVariant.KABAR);
        ExecutorService pool = Executors.newFixedThreadPool(WRITERS)) {
      long start = System.nanoTime();
      List<Future<?>> all = new ArrayList<>();
      for (int writer = 0; writer < WRITERS; writer++) {
        int number = writer;
        all.add(pool.submit(() -> writers.write(number, start, wakeUps)));
      }
      for (Future<?> one : all) {
        one.get();
      }
      writers.seconds = (System.nanoTime() - start) / 1e9;
    }
    return writers;
  }

  /** Each key has one writer, so that its events are committed in order. */
  private boolean write(int writer, long start, WakeUpNotifier wakeUps) throws SQLException {
    try (Connection connection = run.database().connect();
        PreparedStatement insertion = connection.prepareStatement(INSERT)) {
      for (int i = 0; i < committed.length; i++) {
        if ((first + i) % Events.KEYS % WRITERS != writer) {
          continue;
        }
        long due = start + (long) (i * 1e9 / perSecond);
        for (long now = System.nanoTime(); now < due; now = System.nanoTime()) {
          LockSupport.parkNanos(due - now);
        }
        insertion.setString(1, Events.id(first + i));
        insertion.setString(2, Events.key(first + i));
        insertion.setString(3, Events.payload(first + i));
        insertion.executeUpdate();
        committed[i] = Instant.now();
        wakeUps.committed();
      }
      return true;
    }
  }

  int events() {
    return committed.length;
  }

  /** Events per second that were in fact written. */
  double achieved() {
    return committed.length / seconds;
  }

  /**
   * From the commit's return to the broker's append, whose clock has whole milliseconds and is the
   * same. Events that never came are left out.
   *
   * @param from the share of the events that are not counted
   */
  Latencies latencies(Delivery delivery, double from) {
    return new Latencies(
        IntStream.range((int) (committed.length * from), committed.length)
            .filter(i -> delivery.appended(first + i) != 0)
            .mapToDouble(
                i ->
                    delivery.appended(first + i)
                        + 0.5
                        - Duration.between(Instant.EPOCH, committed[i]).toNanos() / 1e6)
            .map(millis -> Math.max(0, millis))
            .toArray());
  }
}
