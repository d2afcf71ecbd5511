package id.kabar.orders.shopoutbox;

import id.kabar.orders.intake.origin.RowPosition;
import id.kabar.orders.intake.recovery.TableEnd;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.OpenCorrection;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Clock;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/** Places a request among the rows of the table, on one of the operators' connections. */
@Component
record LastRow(ShopOutbox outbox, Clock clock) implements TableEnd {

  private static final Logger log = LoggerFactory.getLogger(LastRow.class);

  private static final int TIMEOUT_SECONDS = 3;

  @Override
  public RowPosition now() {
    var byTime = new RowPosition(null, clock.millis());
    return outbox.isEnabled()
        ? attempt(this::read, byTime, "Ranking a correction by its time")
        : byTime;
  }

  @Override
  public void outrankRetries(String orderNumber) {
    attempt(
        () -> outbox.inTransaction((shop, _) -> clearFailedAddresses(shop, orderNumber)),
        0,
        "A retried row may replace a newer correction");
  }

  private static int clearFailedAddresses(ShopConnection shop, String number) {
    String stored = Ascii.escape(number, Row.ORDER_NUMBER_LENGTH);
    return shop.sql(ShopOutboxSql.OPEN_CORRECTIONS).query(OpenCorrection.MAPPER).list().stream()
        .filter(it -> !it.failed() && it.failedWith().isPresent())
        .filter(it -> Objects.equals(stored, it.orderNumber()))
        .mapToInt(it -> shop.sql(ShopOutboxSql.CLEAR_FAILED_ADDRESS).param(it.key().id()).update())
        .sum();
  }

  private static <T> T attempt(Supplier<T> work, T fallback, String consequence) {
    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(
            failure -> {
              log.warn(
                  "{}, because the shop's outbox is unreachable: {}",
                  consequence,
                  failure.toString());
              return fallback;
            })
        .join();
  }

  private RowPosition read() {
    return outbox.inTransaction(
        (shop, now) ->
            Stream.of(ShopOutboxSql.LAST_ROW, ShopOutboxSql.OPEN_CORRECTIONS)
                .flatMap(
                    sql ->
                        shop
                            .sql(sql)
                            .query(new DataClassRowMapper<>(RowPosition.class))
                            .list()
                            .stream())
                .reduce(RowPosition::orLater)
                .orElse(new RowPosition(0L, now)));
  }
}
