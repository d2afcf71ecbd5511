package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.report.Latencies;
import id.kabar.localstack.servers.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Makes PostgreSQL's commits as slow as on network storage, by a delay before each WAL flush. */
final class SlowCommits {

  private static final int SAMPLES = 200;

  private SlowCommits() {}

  /** Adds the delay that the fastest commit on this machine's disk lacks. */
  static void enable(PostgresServer postgres, double millis) throws SQLException {
    try (Connection connection = postgres.connect("postgres");
        Statement statement = connection.createStatement()) {
      statement.execute("create table commit_probe ()");
      long micros = Math.max(0, Math.round((millis - times(postgres).at(0)) * 1e3));
      statement.execute("alter system set commit_siblings = 0");
      statement.execute("alter system set commit_delay = " + micros);
      statement.execute("select pg_reload_conf()");
    }
  }

  /** The time of a commit alone, without its statement. Call {@link #enable} first. */
  static double medianMillis(PostgresServer postgres) throws SQLException {
    return times(postgres).at(0.5);
  }

  private static Latencies times(PostgresServer postgres) throws SQLException {
    double[] millis = new double[SAMPLES];
    try (Connection connection = postgres.connect("postgres");
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (int i = 0; i < SAMPLES; i++) {
        statement.execute("insert into commit_probe default values");
        long start = System.nanoTime();
        connection.commit();
        millis[i] = (System.nanoTime() - start) / 1e6;
      }
    }
    return new Latencies(millis);
  }
}
