package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.report.AddressHash;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/**
 * A waiting or failed correction, as {@link ShopOutboxSql#OPEN_CORRECTIONS} returns it.
 *
 * @param processedMs changes with each attempt, after which an operator may edit the payload
 */
public record OpenCorrection(
    RowKey key,
    long processedMs,
    boolean failed,
    AddressHash failedWith,
    @Nullable String orderNumber) {

  public static final RowMapper<OpenCorrection> MAPPER =
      (row, _) ->
          new OpenCorrection(
              new RowKey(row.getLong("id"), row.getLong("created_ms")),
              row.getLong("processed_ms"),
              row.getBoolean("failed"),
              AddressHash.decode(row.getLong("waited_ms")),
              row.getString("order_number"));
}
