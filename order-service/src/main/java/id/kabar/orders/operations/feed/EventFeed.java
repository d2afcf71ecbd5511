package id.kabar.orders.operations.feed;

import id.kabar.orders.email.RecordedEmails;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.order.history.EventPublisher;
import id.kabar.orders.order.history.OrderEvents;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Lists every committed event at least once to a reader that follows the cursor. */
@Component
class EventFeed {

  static final int MAX_PAGE = 1000;

  /** Covers a standby whose clock is behind that of the former primary. */
  private static final long RESTORE_OVERLAP_MICROS = TimeUnit.HOURS.toMicros(1);

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final OrderEvents orderEvents;
  private final EventPublisher publisher;
  private final RecordedEmails emails;
  private final FeedSettings settings;

  EventFeed(
      JdbcClient jdbc,
      TransactionTemplate transaction,
      OrderEvents orderEvents,
      EventPublisher publisher,
      RecordedEmails emails,
      FeedSettings settings) {
    this.jdbc = jdbc;
    this.transaction = transaction;
    this.orderEvents = orderEvents;
    this.publisher = publisher;
    this.emails = emails;
    this.settings = settings;
  }

  /**
   * Returns the events after a position. If no event has that position, this database may have been
   * restored, and the page starts an hour earlier.
   */
  FeedPage page(long after, int limit) {
    return usingIndexes(
        () -> {
          boolean moreToNumber = number() == MAX_PAGE;
          boolean known =
              jdbc.sql(FeedSql.HAS_POSITION).param("after", after).query(Boolean.class).single();
          List<Map.Entry<Long, FeedEvent>> rows =
              jdbc.sql(FeedSql.PAGE)
                  .param("after", known ? after : after - RESTORE_OVERLAP_MICROS)
                  .param("limit", limit)
                  .param("slot", settings.replicationSlot())
                  .query((row, _) -> Map.entry(row.getLong("position"), event(row)))
                  .list();
          // After the page, so that an event that expires in between is in one of the two.
          Optional<FeedPage.Expired> expired =
              jdbc.sql(FeedSql.EXPIRED)
                  .param("after", after)
                  .query(FeedPage.Expired.class)
                  .optional();
          return new FeedPage(
              rows.stream().map(Map.Entry::getValue).toList(),
              rows.isEmpty() ? after : rows.getLast().getKey(),
              moreToNumber || rows.size() == limit,
              expired.orElse(null));
        });
  }

  List<FeedEvent> find(List<UUID> ids) {
    return usingIndexes(
        () ->
            jdbc.sql(FeedSql.BY_IDS)
                .param("ids", ids.toArray(UUID[]::new))
                .param("slot", settings.replicationSlot())
                .query((row, _) -> event(row))
                .list());
  }

  /**
   * Rebuilds the record from the order or email, so it needs no archived payload and reflects an
   * erasure.
   */
  Optional<FeedRecord> record(UUID id) {
    record Source(UUID orderId, String eventType) {}
    return usingIndexes(
            () -> jdbc.sql(FeedSql.SOURCE).param("id", id).query(Source.class).optional())
        .flatMap(
            source ->
                source.eventType().equals(EmailRequested.TYPE)
                    ? emails.event(id).map(publisher::rebuild)
                    : orderEvents.rebuild(source.orderId(), id, source.eventType()))
        .map(event -> new FeedRecord(event.payload(), event.headers()));
  }

  /** Numbers events first, so that they also expire when the feed has no reader. */
  @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
  void prune() {
    while (usingIndexes(this::number) == MAX_PAGE) {}
    while (usingIndexes(this::deleteExpired) == MAX_PAGE) {}
  }

  private int number() {
    jdbc.sql(FeedSql.LOCK).query().singleRow();
    return jdbc.sql(FeedSql.NUMBER).param("limit", MAX_PAGE).query(Integer.class).single();
  }

  private int deleteExpired() {
    return jdbc.sql(FeedSql.PRUNE)
        .param("retention", settings.retention().toString())
        .param("limit", MAX_PAGE)
        .update();
  }

  private <T> T usingIndexes(Supplier<T> statements) {
    return transaction.execute(
        _ -> {
          jdbc.sql(FeedSql.USE_INDEXES).query().singleRow();
          return statements.get();
        });
  }

  private static FeedEvent event(ResultSet row) throws SQLException {
    return new FeedEvent(
        row.getObject("id", UUID.class),
        row.getObject("order_id", UUID.class),
        "id.kabar." + row.getString("event_type") + ".v1",
        row.getObject("occurred_at", OffsetDateTime.class).toInstant(),
        FeedEvent.State.valueOf(row.getString("state")));
  }
}
