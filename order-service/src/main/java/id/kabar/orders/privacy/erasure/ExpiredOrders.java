package id.kabar.orders.privacy.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.values.customer.EmailAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The orders in which an expiry has left only a digest of an address. The digests do not show which
 * address was the last one, so an order with several counts as one that only formerly had it.
 *
 * @param own those that never had another address
 * @param former the others, including those that were corrected after their expiry
 * @param keptIds the ids of the former ones and of their events
 * @param unexpired those that an erasure covers even if they expire after the scan
 */
public record ExpiredOrders(
    List<UUID> own, List<Subject> former, List<UUID> keptIds, List<UUID> unexpired) {

  static final ExpiredOrders NONE = new ExpiredOrders(List.of(), List.of(), List.of(), List.of());

  /**
   * First reads the orders that still have the address, because neither the scan nor a later search
   * finds one that expires in between.
   *
   * @param all whether the erasure also covers the orders that only formerly had the address
   */
  static ExpiredOrders findForErasure(JdbcClient jdbc, EmailAddress address, boolean all) {
    List<UUID> unexpired =
        jdbc.sql(ErasureSql.UNEXPIRED_ORDERS)
            .param("spellings", address.spellings())
            .param("pattern", address.pattern())
            .param("all", all)
            .query((row, _) -> row.getObject("id", UUID.class))
            .list();
    ExpiredOrders found = find(jdbc, address);
    return new ExpiredOrders(found.own, found.former, found.keptIds, unexpired);
  }

  /** Reads every order, because each has its own salt. Call it outside a transaction. */
  static ExpiredOrders find(JdbcClient jdbc, EmailAddress address) {
    var found =
        new ExpiredOrders(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), List.of());
    jdbc.sql(ErasureSql.EXPIRED_ORDERS)
        .param("mailbox", address.mailbox().getBytes(UTF_8))
        .param("pattern", address.pattern())
        .query(
            row -> {
              UUID id = row.getObject("id", UUID.class);
              if (row.getBoolean("own")) {
                found.own.add(id);
              } else {
                found.former.add(new Subject(id, row.getString("order_number"), null, null));
                found.keptIds.addAll(List.of((UUID[]) row.getArray("ids").getArray()));
              }
            });
    return found;
  }

  /** The ids of those that an erasure covers entirely. */
  UUID[] erasedBy(boolean formerOnly) {
    return Stream.concat(own.stream(), former.stream().filter(_ -> !formerOnly).map(Subject::id))
        .toArray(UUID[]::new);
  }
}
