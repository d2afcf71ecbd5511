package id.kabar.relay.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.outbox.Watermarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Measuring the outbox stays cheap when a burst follows statistics of an empty table. */
@Tag("slow")
@Tag("sql")
class MonitorCostIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();

  @ParameterizedTest
  @ValueSource(ints = {20_000, 200_000})
  void readsABoundedNumberOfBuffers(int events) throws SQLException {
    outbox.execute("alter table outbox_event set (autovacuum_enabled = false)");
    outbox.execute("vacuum analyze outbox_event");
    try (Connection connection = outbox.owner().connect()) {
      var session = new SingleConnectionDataSource(connection, true);
      var jdbc = new JdbcTemplate(session);
      var monitor = new OutboxMonitor(session, new Watermarks(Duration.ofDays(1)), mock());
      for (int i = 0; i < 15; i++) {
        monitor.measure(); // until driver and server have cached a plan
      }
      jdbc.update(
          """
          insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
          select 'Order', 'order-' || n, 'OrderPaid', '{}' from generate_series(1, ?) n
          """,
          events);
      long before = buffersRead(jdbc);

      monitor.measure();

      assertThat(buffersRead(jdbc) - before)
          .as("200 events per bucket, twice")
          .isBetween(1L, 64L * 450);
    }
  }

  private static long buffersRead(JdbcTemplate jdbc) {
    jdbc.execute("select pg_stat_force_next_flush()");
    return jdbc.queryForObject(
        """
        select heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit
        from pg_statio_user_tables where relname = 'outbox_event'
        """,
        Long.class);
  }
}
