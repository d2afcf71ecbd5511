package id.kabar.notification.recovery.reconciliation;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.QueueStatements;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The cost of a run follows the new events, even with plans that were made for empty tables. */
@Tag("slow")
@Tag("sql")
class ReconciliationCostIT {

  private static final int NEW_EVENTS = 20;

  private static final String FILL =
      """
      set local statement_timeout = 0;
      with events as (
        insert into expected_event (event_id, order_id, type, occurred_at, status)
        select gen_random_uuid(), gen_random_uuid(), 'type', now() - n * interval '10 seconds',
          case n % 2 when 0 then 'SENT' else 'QUEUED' end
        from generate_series(1, 20000) n
        returning event_id, order_id
      )
      insert into processed_event (event_id, order_id, state, attempts, type)
      select event_id, order_id, 'UNSENT', 0, 'type' from events
      """;

  private static final String ROWS_READ =
      "select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relnamespace = 'public'::regnamespace";

  @Test
  void runReadsFewRowsOfLargeTables() throws Exception {
    Database database =
        TestPostgres.shared().freshDatabase("notifications", "notification_service");
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .load()
        .migrate();
    try (var connection =
        new SingleConnectionDataSource(
            database.jdbcUrl(), database.user(), database.password(), true)) {
      JdbcClient jdbc = JdbcClient.create(connection);
      var expected =
          new ExpectedEvents(
              BeanUtils.instantiateClass(
                  QueueStatements.class.getDeclaredConstructor(DataSource.class), connection),
              new Binder(List.of()).bindOrCreate("notification", NotificationSettings.class));
      jdbc.sql("update reconciliation set feed_cursor = 0").update();
      jdbc.sql("vacuum analyze").update();
      connection.getConnection().setAutoCommit(false);
      for (int run = 0; run < 7; run++) { // the driver prepares a statement at its fifth use
        run(expected, 0);
      }
      jdbc.sql(FILL).update();
      long before = jdbc.sql(ROWS_READ).query(Long.class).single();

      Balance balance = run(expected, NEW_EVENTS);

      assertThat(balance.expected()).isEqualTo(20_000 + NEW_EVENTS);
      assertThat(balance.recovered()).isEqualTo(NEW_EVENTS);
      assertThat(jdbc.sql(ROWS_READ).query(Long.class).single() - before).isBetween(1L, 5_000L);
    }
  }

  private static Balance run(ExpectedEvents expected, int events) {
    expected.add(
        0,
        0,
        Stream.generate(
                () ->
                    new FeedEvent(
                        UUID.randomUUID(), UUID.randomUUID(), "type", Instant.now(), "PUBLISHED"))
            .limit(events)
            .toList());
    List<UUID> unread = expected.unreadBefore(Instant.now());
    expected.update(
        EventStatus.UNREAD, unread.stream().collect(toMap(id -> id, _ -> EventStatus.MISSING)));
    expected.markRecovered(unread);
    expected.update(
        EventStatus.QUEUED,
        expected.withStatus(EventStatus.QUEUED, null, NEW_EVENTS).stream()
            .collect(toMap(ExpectedEvent::eventId, _ -> EventStatus.DISCARDED)));
    expected.reopenUnsent();
    expected.prune();
    expected.balance(Instant.now().minus(Duration.ofDays(2)), Instant.now());
    return expected.balance(null, null);
  }
}
