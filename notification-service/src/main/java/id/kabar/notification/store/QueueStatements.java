package id.kabar.notification.store;

import id.kabar.support.database.SessionTimeouts;
import java.sql.ResultSet;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * Runs queue statements with a server-side timeout and with plans that do not depend on statistics.
 *
 * <p>The inbox is usually empty when it is analyzed, and full when its plans matter. Sequential
 * scans are therefore disabled, and the statements leave the planner only look-ups by key: {@code
 * offset 0} keeps a subquery from becoming a join, and {@code = any(...)} restricts the target of
 * an update whatever the join order. Such a plan suits any table size, so it is made only once.
 */
@Component
public class QueueStatements {

  /**
   * Sent in the same round trip and transaction as the statement, and reverted when that
   * transaction ends. Bitmap scans never mark index entries as dead, and would reread them until
   * the next vacuum. The timeout is shorter than the driver's socket timeout. Behind a pooler, the
   * session has no TCP timeout, which only Linux supports.
   */
  private static final String SETTINGS =
      """
      select set_config('enable_seqscan', 'off', true),
             set_config('enable_bitmapscan', 'off', true),
             set_config('jit', 'off', true),
             set_config('plan_cache_mode', 'force_generic_plan', true),
             case when current_setting('tcp_user_timeout') = '0' and version() like '%linux%'
                  then set_config('tcp_user_timeout', 'SILENCE', true) end,
             set_config('statement_timeout', '10s', true);
      """
          .replace("SILENCE", SessionTimeouts.SILENCE_SECONDS + "s");

  private final NamedParameterJdbcTemplate jdbc;

  QueueStatements(DataSource connections) {
    this.jdbc = new NamedParameterJdbcTemplate(connections);
  }

  public <T> List<T> query(String sql, Map<String, ?> parameters, RowMapper<T> mapper) {
    return query(List.of(sql), parameters, mapper);
  }

  /** Runs statements in one round trip and transaction, and returns the rows of the last. */
  public <T> List<T> query(List<String> sql, Map<String, ?> parameters, RowMapper<T> mapper) {
    return jdbc.execute(
        SETTINGS + String.join(";", sql),
        parameters,
        statement -> {
          statement.execute();
          for (int i = 0; i < sql.size(); i++) {
            statement.getMoreResults();
          }
          try (ResultSet rows = statement.getResultSet()) {
            return new RowMapperResultSetExtractor<>(mapper).extractData(rows);
          }
        });
  }

  /** Returns the number of affected rows, or -1 for a query that only calls functions. */
  public int update(String sql, Map<String, ?> parameters) {
    return jdbc.execute(
        SETTINGS + sql,
        parameters,
        statement -> {
          statement.execute();
          statement.getMoreResults();
          return statement.getUpdateCount();
        });
  }
}
