package id.kabar.orders.order.correction;

import id.kabar.orders.intake.origin.RowKey;
import java.sql.Types;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps the newest correction of a number that no order has yet, for that order. */
@Component
public class EarlyCorrections {

  /** {@code inTime} is whether its row would still wait for the order. */
  record Early(
      String rowKey,
      long rowId,
      long createdMs,
      String address,
      @Nullable String reason,
      @Nullable String requestedBy,
      boolean inTime) {

    RowKey key() {
      return RowKey.parse(rowKey);
    }
  }

  private final JdbcClient jdbc;

  EarlyCorrections(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** {@code wait} is how much longer its row waits for the order. */
  public void keep(String number, NewCorrection correction, CorrectionRow row, Duration wait) {
    forget(row.key(), number);
    jdbc.sql(CorrectionSql.KEEP_EARLY)
        .param("number", number)
        .param("id", row.position().id())
        .param("createdMs", row.position().createdMs())
        .param("address", correction.address().value())
        .param("reason", correction.reason(), Types.VARCHAR)
        .param("requestedBy", correction.requestedBy(), Types.VARCHAR)
        .param("waitMs", wait.toMillis())
        .param("rowKey", row.key().stored())
        .update();
  }

  Optional<Early> of(String number) {
    return jdbc.sql(CorrectionSql.EARLY).param("number", number).query(Early.class).optional();
  }

  /** The ids of those rows whose orders have taken their address. Each is returned only once. */
  public List<Long> takenAmong(List<RowKey> rowKeys) {
    return jdbc.sql(CorrectionSql.TAKEN_BY_ORDERS)
        .param("rowKeys", RowKey.storedArray(rowKeys))
        .query((row, _) -> row.getLong(1))
        .list();
  }

  public void forget(RowKey rowKey) {
    forget(rowKey, "");
  }

  /** The row may have been edited, because its number was mistyped. */
  void forget(RowKey rowKey, String exceptNumber) {
    jdbc.sql(CorrectionSql.FORGET_ROW)
        .param("rowKey", rowKey.stored())
        .param("except", exceptNumber)
        .update();
  }

  @Scheduled(initialDelay = 1, fixedDelay = 60, timeUnit = TimeUnit.MINUTES)
  void prune() {
    jdbc.sql(CorrectionSql.PRUNE_EARLY).update();
  }
}
