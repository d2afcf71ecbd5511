package id.kabar.relay.monitoring;

import id.kabar.relay.outbox.OutboxSql;
import id.kabar.relay.outbox.Watermarks;
import id.kabar.relay.wakeup.WakeUpListener;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/** Measures the outbox by short index scans, however many events it holds. */
@Component
public final class OutboxMonitor {

  private static final String INDEX_SCANS_ONLY =
      OutboxSql.load(OutboxMonitor.class, "index_scans_only.sql");
  private static final String MEASURE_BUCKETS =
      OutboxSql.load(OutboxMonitor.class, "measure_buckets.sql");
  private static final String MEASURE_OUTBOX =
      OutboxSql.load(OutboxMonitor.class, "measure_outbox.sql");

  private static final int EVENTS_FOR_METRICS = 200;
  private static final int EVENTS_FOR_OPERATORS = 1000;

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final Watermarks watermarks;
  private final WakeUpListener listener;
  private volatile @Nullable OutboxStatus last;

  OutboxMonitor(DataSource dataSource, Watermarks watermarks, WakeUpListener listener) {
    this.jdbc = JdbcClient.create(dataSource);
    this.transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
    this.watermarks = watermarks;
    this.listener = listener;
  }

  /** Measures for metrics and health. */
  public void measure() {
    try {
      last = measure(EVENTS_FOR_METRICS);
    } catch (DataAccessException | TransactionException e) {
      last = null;
      throw e;
    }
  }

  /** What was measured last; null while the outbox cannot be measured. */
  public @Nullable OutboxStatus last() {
    return last;
  }

  /** Measures now for an operator, up to the first 1,000 events of each bucket. */
  public OutboxStatus measureNow() {
    OutboxStatus status = measure(EVENTS_FOR_OPERATORS);
    last = status;
    return status;
  }

  /** Whether this relay receives notifications: {@code hears}, {@code deaf} or {@code off}. */
  public String wakeUpState() {
    return listener.state();
  }

  private OutboxStatus measure(int eventsOfEachBucket) {
    return transaction.execute(
        _ -> {
          jdbc.sql(INDEX_SCANS_ONLY).query().singleRow();
          return read(eventsOfEachBucket);
        });
  }

  private OutboxStatus read(int eventsOfEachBucket) {
    Watermarks.Starts starts = watermarks.peek();
    List<OutboxStatus.Bucket> buckets =
        jdbc.sql(MEASURE_BUCKETS)
            .param(starts.released())
            .param(starts.positions())
            .param(eventsOfEachBucket)
            .param(eventsOfEachBucket)
            .query(OutboxMonitor::bucket)
            .list();
    long near = buckets.stream().mapToLong(OutboxStatus.Bucket::pending).sum();
    boolean more = buckets.stream().anyMatch(bucket -> bucket.pending() == eventsOfEachBucket);
    return jdbc.sql(MEASURE_OUTBOX)
        .query(
            (row, n) ->
                new OutboxStatus(
                    buckets,
                    more ? Math.max(near, row.getLong(1)) : near,
                    row.getLong(2),
                    row.getLong(3),
                    row.getInt(4),
                    row.getInt(5),
                    row.getInt(6),
                    row.getInt(7)))
        .single();
  }

  private static OutboxStatus.Bucket bucket(ResultSet row, int n) throws SQLException {
    OffsetDateTime paused = row.getObject(6, OffsetDateTime.class);
    return new OutboxStatus.Bucket(
        row.getInt(1),
        row.getInt(2),
        row.getInt(3),
        row.getInt(4),
        Duration.ofMillis((long) (row.getDouble(5) * 1000)),
        paused == null ? null : paused.toInstant());
  }
}
