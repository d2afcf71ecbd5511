package id.kabar.orders.shopoutbox.connection;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * One connection to the shop's database. It is no {@code DataSource} bean, so JPA, Flyway and the
 * health component {@code db} never see it. Failures are {@link DataAccessException}s.
 */
public final class ShopConnection implements AutoCloseable {

  private static final int IDS_PER_STATEMENT = 1000;
  private static final int DUE_CHECK_SECONDS = 2;
  private static final String QUERY_CANCELED = "57014";
  private static final Duration TABLE_CHECK_INTERVAL = Duration.ofSeconds(10);

  /** Only a new connection notices a changed address, password or certificate. */
  private static final Duration MAX_REUSE = Duration.ofMinutes(1);

  private record Start(long millis, boolean unnumbered) {}

  private final Dialect dialect;
  private final Connection connection;
  private final SingleConnectionDataSource source;
  private final NamedParameterJdbcTemplate jdbc;
  private final Statements statements;
  private final long openedAt = System.nanoTime();
  private long nextTableCheck = openedAt;
  private @Nullable String dueCheck;

  public ShopConnection(ShopOutboxSettings settings) {
    dialect = Dialect.of(settings.url());
    connection = HandshakeLimit.of(settings).connect(settings);
    source = new SingleConnectionDataSource(connection, true);
    jdbc =
        new NamedParameterJdbcTemplate(
            new JdbcTemplate(source) {
              @Override
              protected int update(
                  PreparedStatementCreator statement, @Nullable PreparedStatementSetter values) {
                return TableKey.requireAtMost(1, super.update(statement, values));
              }
            });
    statements = new Statements(jdbc, dialect);
  }

  /** Runs the work, which receives the database's time in epoch milliseconds. */
  public <T> T inTransaction(Function<Long, T> work) {
    run(() -> connection.setAutoCommit(false));
    try {
      dialect.begin().forEach(jdbc.getJdbcOperations()::execute);
      Start start = sql(ShopOutboxSql.START).query(Start.class).single();
      checkTable(start.unnumbered());
      T result = work.apply(start.millis());
      run(connection::commit);
      return result;
    } catch (RuntimeException failure) {
      try {
        connection.rollback();
      } catch (SQLException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
  }

  /**
   * Needs one round trip, after a first transaction, and sets nothing on the session. After a
   * failure, close the connection.
   */
  public boolean mayHaveDueRow() {
    return unchecked(
        () -> {
          connection.setAutoCommit(true);
          if (dueCheck == null) {
            dueCheck =
                dialect.standalone(ShopOutboxSql.IS_ANY_DUE, connection.getTransactionIsolation());
          }
          try (Statement statement = connection.createStatement()) {
            if (dialect == Dialect.POSTGRESQL) {
              // A session that waits for a lock does not notice that its client has disconnected.
              statement.setQueryTimeout(DUE_CHECK_SECONDS);
            }
            boolean atQuery = statement.execute(dueCheck);
            while (!atQuery) {
              atQuery = statement.getMoreResults();
            }
            ResultSet first = statement.getResultSet();
            return first.next() && first.getBoolean(1);
          } catch (SQLException failure) {
            if (!QUERY_CANCELED.equals(failure.getSQLState())) {
              throw failure;
            }
            connection.setAutoCommit(false);
            connection.rollback(); // if the query had a transaction
            return true; // the caller's transaction distinguishes a lock from an outage
          }
        });
  }

  public List<Long> dueIds(long until, int limit) {
    return ids(sql(ShopOutboxSql.DUE).param("now", until).param("limit", limit));
  }

  /** No caller may take hidden rows for an empty table, or several rows for one. */
  private void checkTable(boolean hasRowWithoutId) {
    if (hasRowWithoutId || System.nanoTime() - nextTableCheck >= 0) {
      access().requireVisibleRows();
      key().requireOwnIds(statements, hasRowWithoutId);
      nextTableCheck = System.nanoTime() + TABLE_CHECK_INTERVAL.toNanos();
    }
  }

  public TableKey key() {
    return TableKey.read(statements);
  }

  public TableAccess access() {
    return new TableAccess(statements);
  }

  boolean isReusable() {
    return System.nanoTime() - openedAt < MAX_REUSE.toNanos()
        && unchecked(() -> connection.isValid(1));
  }

  /** Runs a step whose failure leaves the transaction usable. */
  public <T> T inSavepoint(Supplier<T> step) {
    Savepoint savepoint = unchecked(connection::setSavepoint);
    try {
      T result = step.get();
      run(() -> connection.releaseSavepoint(savepoint));
      return result;
    } catch (DataAccessException failure) {
      if (Fault.of(failure).kind() == Fault.Kind.FAILING) {
        run(() -> connection.rollback(savepoint));
      }
      throw failure;
    }
  }

  /** An update may change at most one row. */
  public JdbcClient.StatementSpec sql(String statement) {
    return statements.sql(statement);
  }

  /** Runs a statement for each set of parameters, in one JDBC batch. */
  public int[] batch(String statement, List<? extends SqlParameterSource> parameters) {
    var merged = dialect.merge(statement, parameters).toArray(SqlParameterSource[]::new);
    int[] changed = jdbc.batchUpdate(dialect.expand(statement), merged);
    for (int i = 0; i < changed.length; i++) {
      long ids =
          merged[i].getValue("id") instanceof Long[] all ? Stream.of(all).distinct().count() : 1;
      TableKey.requireAtMost(ids, changed[i]);
    }
    return changed;
  }

  /** Returns nothing unless the row is failed. */
  public Optional<RowKey> keyOfFailedRow(long id) {
    return sql(ShopOutboxSql.FAILED_ROW).param("id", id).query(RowKey.class).optional();
  }

  /** Locks the rows that no other transaction holds, and returns their ids. */
  public List<Long> lock(List<Long> ids) {
    return inSlices(ids, slice -> ids(sql(ShopOutboxSql.LOCK).param("ids", slice)));
  }

  public static List<Long> ids(JdbcClient.StatementSpec query) {
    return query.query((row, _) -> row.getLong("id")).list();
  }

  /** Keeps a query below the drivers' limit of parameters. */
  public static <V, T> List<T> inSlices(List<V> values, Function<List<V>, List<T>> query) {
    return values.stream()
        .gather(Gatherers.windowFixed(IDS_PER_STATEMENT))
        .flatMap(slice -> query.apply(slice).stream())
        .toList();
  }

  /** Whether searching a large payload is faster than loading it. MariaDB takes twice as long. */
  public boolean searchesQuickly() {
    return dialect == Dialect.POSTGRESQL;
  }

  @Override
  public void close() {
    source.destroy();
  }

  private interface JdbcCall<T> {
    T call() throws SQLException;
  }

  private interface JdbcAction {
    void run() throws SQLException;
  }

  private static void run(JdbcAction action) {
    unchecked(
        () -> {
          action.run();
          return true;
        });
  }

  private static <T> T unchecked(JdbcCall<T> call) {
    try {
      return call.call();
    } catch (SQLException e) {
      throw new UncategorizedSQLException("Shop's database", null, e);
    }
  }
}
