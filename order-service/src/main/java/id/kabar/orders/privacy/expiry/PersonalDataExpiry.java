package id.kabar.orders.privacy.expiry;

import static java.util.stream.Collectors.joining;

import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.order.OrderIdentity;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.values.customer.CustomerSql;
import id.kabar.orders.values.customer.EmailAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Blanks the personal data of the orders and requested emails whose retention has ended. An order
 * keeps digests of its addresses, so that repeated reports still match it.
 */
@Component
class PersonalDataExpiry {

  private static final Logger log = LoggerFactory.getLogger(PersonalDataExpiry.class);

  /** A report about an order of the batch waits for its end. */
  private static final int BATCH = 500;

  /** A locked order or email. */
  private record Due(UUID id, String aggregateId, OffsetDateTime createdAt) {
    static final Due START = new Due(new UUID(0, 0), "", OffsetDateTime.MIN);
  }

  /** The digests of an order's addresses, oldest first and separated by spaces. */
  private record Digests(UUID order, String stored) {}

  private final @Nullable Duration retention;
  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final RecoveryState recovery;
  private final OrderEvents events;
  private final Clock clock;

  PersonalDataExpiry(
      PersonalDataSettings settings,
      JdbcClient jdbc,
      TransactionTemplate transaction,
      RecoveryState recovery,
      OrderEvents events,
      Clock clock) {
    this.retention = settings.retention();
    this.jdbc = jdbc;
    this.transaction = transaction;
    this.recovery = recovery;
    this.events = events;
    this.clock = clock;
  }

  /** At a fixed rate, because all tasks with a fixed delay share one thread. */
  @Scheduled(initialDelay = 1, fixedRate = 60, timeUnit = TimeUnit.MINUTES)
  void expire() {
    if (retention == null) {
      return;
    }
    // The earlier of both clocks, so that one that is ahead expires nothing early.
    OffsetDateTime now =
        jdbc.sql(ExpirySql.EARLIER_NOW)
            .param(clock.instant().atOffset(ZoneOffset.UTC))
            .query(OffsetDateTime.class)
            .single();
    OffsetDateTime before = now.minus(retention);
    int emails = inBatches(ExpirySql.LOCK_EMAILS, before, ids -> blankEmails(ids, now));
    int orders = inBatches(ExpirySql.LOCK_ORDERS, before, ids -> blankOrders(ids, before, now));
    if (emails + orders > 0) {
      log.info("Expired the personal data of {} orders and {} requested emails", orders, emails);
    }
  }

  private int inBatches(String lock, OffsetDateTime before, ToIntFunction<UUID[]> blank) {
    record Batch(List<Due> locked, int blanked) {}
    int total = 0;
    Due last = Due.START;
    while (!mustWait()) {
      var next =
          jdbc.sql(lock)
              .param("afterTime", last.createdAt)
              .param("afterId", last.id)
              .param("before", before)
              .param("limit", BATCH);
      Batch batch =
          transaction.execute(
              _ -> {
                List<Due> due = next.query(Due.class).list();
                return new Batch(due, due.isEmpty() ? 0 : blank.applyAsInt(published(due)));
              });
      total += batch.blanked;
      if (batch.locked.size() < BATCH) {
        break;
      }
      last = batch.locked.getLast();
    }
    return total;
  }

  /** A lost report may be an order's latest record. */
  private boolean mustWait() {
    boolean recovering = recovery.mayLackReports();
    if (recovering) {
      log.warn("Postponed the expiry of personal data until the recovery ends; run `kabar doctor`");
    }
    return recovering;
  }

  private UUID[] published(List<Due> due) {
    Set<String> unpublished =
        jdbc.sql(ExpirySql.UNPUBLISHED)
            .param("aggregates", due.stream().map(Due::aggregateId).toArray(String[]::new))
            .query((row, _) -> row.getString(1))
            .set();
    return due.stream()
        .filter(it -> !unpublished.contains(it.aggregateId))
        .map(Due::id)
        .toArray(UUID[]::new);
  }

  private int blankEmails(UUID[] ids, OffsetDateTime now) {
    return jdbc.sql(ExpirySql.BLANK_EMAILS).param("emails", ids).param("now", now).update();
  }

  private int blankOrders(UUID[] ids, OffsetDateTime before, OffsetDateTime now) {
    UUID namespace = events.namespace();
    List<Digests> orders =
        jdbc.sql(ExpirySql.ADDRESSES)
            .param("orders", ids)
            .param("before", before)
            .query((row, _) -> digestsOf(row, namespace))
            .list();
    return jdbc.sql(CustomerSql.BLANK_ORDERS)
        .param("orders", orders.stream().map(Digests::order).toArray(UUID[]::new))
        .param("placeholder", EmailAddress.EXPIRED.value())
        .param("digests", orders.stream().map(Digests::stored).toArray(String[]::new))
        .param("expiredAt", now)
        .update();
  }

  private static Digests digestsOf(ResultSet row, UUID namespace) throws SQLException {
    var order =
        new OrderIdentity(
            row.getObject("id", UUID.class),
            row.getString("order_number"),
            row.getLong("total_amount"),
            row.getString("currency"));
    return new Digests(
        order.id(),
        Stream.of((String[]) row.getArray("addresses").getArray())
            .map(it -> order.erase(new EmailAddress(it), namespace).stored())
            .distinct()
            .collect(joining(" ")));
  }
}
