package id.kabar.orders.shopoutbox.erasure;

import static id.kabar.orders.shopoutbox.connection.KabarUnavailable.inKabar;
import static java.util.stream.Collectors.toSet;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.ArrayList;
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

  record Entry(String rowKey, String orderNumber, boolean createsOrder, String digest) {

    RowKey key() {
      return RowKey.parse(rowKey);
    }

    /** A retry or a new report of the order has a payload, which may name another customer. */
    boolean isSupersededBy(Stored row) {
      Report report = row.report();
      return row.key().equals(key())
          || (row.createsOrder()
              && orderNumber.equals(report.orderNumber())
              && report.customer() != null);
    }
  }

  /** Takes the ids of the failed rows whose payloads are about to be erased. */
  public void keep(ShopConnection shop, List<Long> ids) {
    new ErasableRows(shop, reports.maxPayloadBytes())
        .forEach(ids, _ -> {}, Stored::setsAddress, this::keep);
  }

  private void keep(Stored row, Payload payload) {
    String number = row.report().orderNumber();
    if (number == null) {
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
    var insert =
        kabar
            .sql(RowErasureSql.KEEP_EXPIRED)
            .param("row", row.key().stored())
            .param("number", number)
            .param("createsOrder", row.createsOrder())
            .param("digests", digests.toArray(String[]::new));
    inKabar(insert::update);
  }

  /**
   * Deletes the digests of the rows that are done or deleted, and of the orders that have arrived.
   */
  public void prune(ShopConnection shop) {
    Set<RowKey> kept = inKabar(this::all).stream().map(Entry::key).collect(toSet());
    if (kept.isEmpty()) {
      return;
    }
    Set<RowKey> obsolete = new HashSet<>(kept);
    ShopConnection.inSlices(kept.stream().map(RowKey::id).toList(), ids -> unfinished(shop, ids))
        .forEach(obsolete::remove);
    var delete = kabar.sql(RowErasureSql.PRUNE_EXPIRED).param("rows", RowKey.storedArray(obsolete));
    inKabar(delete::update);
  }

  private static List<RowKey> unfinished(ShopConnection shop, List<Long> ids) {
    return shop.inTransaction(
        _ -> shop.sql(RowErasureSql.UNFINISHED_AMONG).param("ids", ids).query(RowKey.class).list());
  }

  private List<Entry> all() {
    return kabar.sql(RowErasureSql.EXPIRED).query(Entry.class).list();
  }

  /** Returns the rows that only a remaining digest connects to the erased person. */
  List<Entry> deleteSupersededAndFind(PendingErasure erasure, List<Stored> unfinished) {
    var query =
        kabar
            .sql(RowErasureSql.EXPIRED_OF_ERASURE)
            .param("id", erasure.id())
            .param("formerOnly", erasure.formerOnly());
    List<Entry> found = new ArrayList<>();
    for (Entry entry : query.query(Entry.class).list()) {
      if (unfinished.stream().anyMatch(entry::isSupersededBy)) {
        // This pass may blank the newer payload, and the next would then trust the digest.
        kabar.sql(RowErasureSql.DELETE_EXPIRED).param(entry.rowKey()).update();
      } else {
        found.add(entry);
      }
    }
    return found;
  }

  String[] digestsOf(EmailAddress address) {
    return all().stream()
        .filter(it -> ErasedAddress.matches(it.digest(), address, it.orderNumber()))
        .map(Entry::digest)
        .toArray(String[]::new);
  }
}
