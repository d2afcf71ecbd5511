package id.kabar.orders.shopoutbox;

import id.kabar.orders.recovery.RowPosition;
import id.kabar.orders.recovery.TableEnd;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/** Reads the end of the table on one of the operators' connections. */
@Component
record LastRow(ShopOutbox outbox, Clock clock) implements TableEnd {

  private static final Logger log = LoggerFactory.getLogger(LastRow.class);

  private static final int TIMEOUT_SECONDS = 3;

  @Override
  public RowPosition now() {
    var byTime = new RowPosition(null, clock.millis());
    return !outbox.isEnabled()
        ? byTime
        : CompletableFuture.supplyAsync(this::read, Thread::startVirtualThread)
            .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(
                failure -> {
                  log.warn(
                      "Ranking a correction by its time, because the shop's outbox is unreachable: {}",
                      failure.toString());
                  return byTime;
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
