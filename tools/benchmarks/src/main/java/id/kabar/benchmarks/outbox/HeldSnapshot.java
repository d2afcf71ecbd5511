package id.kabar.benchmarks.outbox;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Sample;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/**
 * A transaction elsewhere keeps its snapshot: nothing that the relay deletes can be cleaned. Held
 * for long, and compared with the minutes after it, as the same machine is another one later on.
 */
public final class HeldSnapshot implements Workload {

  private static final int PER_SECOND = 1_000;
  private static final int BACKLOG = 100_000;

  @Override
  public String name() {
    return "held-snapshot";
  }

  @Override
  public String description() {
    return """
    1,000 events/s while a REPEATABLE READ transaction holds a snapshot taken before, for three times as long as a \
    steady load (3 minutes in a full run); latency of the last third, when there is most to trip over, and then, the \
    snapshot still held, a backlog of 100,000. The same once it is released and the table is clean.\
    """;
  }

  @Override
  public List<String> variants() {
    return List.of(RelayVariant.KABAR.label());
  }

  @Override
  public int seconds(Plan plan) {
    return 4 * (int) plan.steady().toSeconds() + (plan.whole() ? 120 : 90);
  }

  /** A steady load, and then a backlog. */
  private record Phase(Writers writers, double deadRows, Backlog backlog) {

    static Phase of(RelayRun run, Duration length) throws Exception {
      Writers writers = Writers.write(run, PER_SECOND, length);
      run.awaitAll();
      double dead =
          run.database()
              .number("select n_dead_tup from pg_stat_user_tables where relname = 'outbox_event'");
      return new Phase(writers, dead, run.publish(BACKLOG));
    }

    /**
     * @param from the share of the steady load's events that is not counted
     */
    Sample into(Sample sample, String when, Delivery delivery, double from) {
      return sample
          .put("p50 ms" + when, writers.latencies(delivery, from).at(0.5))
          .put("events/s" + when, Backlog.medians(List.of(backlog), delivery).figure("events/s"))
          .put("dead rows" + when, deadRows);
    }
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    try (RelayRun run = new RelayRun(RelayVariant.KABAR, bench)) {
      run.warmUp(1);
      Phase held;
      try (Connection elsewhere = run.database().superuser();
          Statement statement = elsewhere.createStatement()) {
        elsewhere.setAutoCommit(false);
        elsewhere.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        statement.execute("select count(*) from outbox_event");
        held = Phase.of(run, bench.steady().multipliedBy(3));
      }
      run.tidy();
      Phase released = Phase.of(run, bench.steady());
      Delivery delivery = run.delivery();
      Sample sample = held.into(new Sample(), "", delivery, 2 / 3.0);
      return delivery.judge(released.into(sample, " without", delivery, 0));
    }
  }
}
