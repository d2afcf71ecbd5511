package id.kabar.orders.shopoutbox.erasure;

import static id.kabar.orders.shopoutbox.connection.KabarUnavailable.inKabar;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.recovery.RowKey;
import id.kabar.orders.report.Reports;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * A failed row may be the only record of whose order a number is. When its payload expires, a
 * digest of the address stays, so that an erasure still finds the order's other rows.
 */
@Component
public record ExpiredAddresses(JdbcClient kabar, Reports reports) {

  /** A payload without a valid recipient may mean any address that it mentions. */
  private static final int MAX_PER_ROW = 10;

  record Entry(String orderNumber, String digest) {}

  /** Takes the ids of the failed rows whose payloads are about to be erased. */
  public void keep(ShopConnection shop, List<Long> ids) {
    new ErasableRows(shop, reports.maxPayloadBytes()).forEach(ids, this::keep);
  }

  private void keep(Stored row, Payload payload) {
    String number = row.report().orderNumber();
    if (number == null || !row.setsAddress()) {
      return;
    }
    Set<String> digests = new HashSet<>();
    Consumer<EmailAddress> add =
        address -> {
          if (digests.size() < MAX_PER_ROW) {
            digests.add(ErasedAddress.of(address, number, List.of()).stored());
          }
        };
    var addresses = new PayloadAddresses(payload);
    addresses.recipient().ifPresentOrElse(add, () -> addresses.forEach(add));
    inKabar(
        kabar
                .sql(RowErasureSql.KEEP_EXPIRED)
                .param("row", row.key().stored())
                .param("number", number)
                .param("digests", digests.toArray(String[]::new))
            ::update);
  }

  /**
   * Deletes the digests of the rows that are done or deleted, and of the orders that have arrived.
   */
  public void prune(ShopConnection shop) {
    Set<RowKey> obsolete =
        new HashSet<>(
            inKabar(
                kabar
                        .sql(RowErasureSql.EXPIRED_ROWS)
                        .query((it, _) -> RowKey.parse(it.getString(1)))
                    ::list));
    if (!obsolete.isEmpty()) {
      shop.inTransaction(_ -> shop.sql(ShopOutboxSql.UNFINISHED).query(RowKey.class).list())
          .forEach(obsolete::remove);
      inKabar(
          kabar.sql(RowErasureSql.PRUNE_EXPIRED).param("rows", RowKey.storedArray(obsolete))
              ::update);
    }
  }

  String[] digestsOf(EmailAddress address) {
    return kabar.sql(RowErasureSql.EXPIRED).query(Entry.class).list().stream()
        .filter(it -> ErasedAddress.matches(it.digest(), address, it.orderNumber()))
        .map(Entry::digest)
        .toArray(String[]::new);
  }
}
