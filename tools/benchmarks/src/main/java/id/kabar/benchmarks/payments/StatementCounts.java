package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.PostgresServer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.postgresql.PGConnection;

/** The services' work according to pg_stat_statements. Counts vary far less than times. */
final class StatementCounts {

  static final Map<String, String> SETTINGS =
      Map.of(
          "shared_preload_libraries", "pg_stat_statements",
          "pg_stat_statements.track_planning", "on",
          "pg_stat_statements.track_utility", "off");

  private static final String TOTALS =
      """
      select sum(calls) as statements, sum(plans) as plans, sum(shared_blks_hit + shared_blks_read) as buffers,
        sum(calls) filter (where query like '%outbox_bucket%skip locked%') as "relay claims"
      from pg_stat_statements
      where userid <> 'postgres'::regrole
      """;

  /** An idle reader's most frequent statement is its poll. */
  private static final String PER_POLL =
      """
      select max(calls) as polls, sum(shared_blks_hit + shared_blks_read) / max(calls) as "buffers/poll",
        sum(total_exec_time + total_plan_time) / max(calls) as "ms/poll"
      from pg_stat_statements
      where userid = cast(? as regrole)
      """;

  private static final String PROFILE =
      """
      copy (
        select round(total_exec_time) as execution_ms, round(total_plan_time) as planning_ms, calls, plans,
          shared_blks_hit + shared_blks_read as buffers, regexp_replace(query, '\\s+', ' ', 'g') as query
        from pg_stat_statements
        where userid <> 'postgres'::regrole
        order by total_exec_time + total_plan_time desc
      ) to stdout (format csv, header)
      """;

  private final PostgresServer postgres;

  private StatementCounts(PostgresServer postgres) {
    this.postgres = postgres;
  }

  static StatementCounts fromNow(PostgresServer postgres) throws SQLException {
    try (Connection connection = postgres.connect("postgres");
        Statement statement = connection.createStatement()) {
      statement.execute("select pg_stat_statements_reset()");
    }
    return new StatementCounts(postgres);
  }

  /** Adds the totals per order to the sample, and writes each statement's share to a CSV file. */
  void report(int orders, Sample sample, Path profile) throws SQLException, IOException {
    try (Connection connection = postgres.connect("postgres");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(TOTALS)) {
      row.next();
      for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
        sample.put(
            row.getMetaData().getColumnLabel(column) + "/order", row.getDouble(column) / orders);
      }
    }
    writeProfile(profile);
  }

  long buffers() throws SQLException {
    try (Connection connection = postgres.connect("postgres");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(TOTALS)) {
      row.next();
      return row.getLong("buffers");
    }
  }

  /** Returns the work of a role that only polls; rejected if it ran no statement. */
  Sample perPoll(String role) throws SQLException {
    try (Connection connection = postgres.connect("postgres");
        PreparedStatement query = connection.prepareStatement(PER_POLL)) {
      query.setString(1, role);
      ResultSet row = query.executeQuery();
      row.next();
      Sample sample = new Sample();
      for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
        sample.put(row.getMetaData().getColumnLabel(column), row.getDouble(column));
      }
      return sample.figure("polls") > 0 ? sample : sample.reject("no poll; increase --steady");
    }
  }

  void writeProfile(Path profile) throws SQLException, IOException {
    try (Connection connection = postgres.connect("postgres");
        Writer file = Files.newBufferedWriter(profile)) {
      connection.unwrap(PGConnection.class).getCopyAPI().copyOut(PROFILE, file);
    }
  }
}
