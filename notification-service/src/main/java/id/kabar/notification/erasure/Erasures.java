package id.kabar.notification.erasure;

import id.kabar.notification.store.CustomerData;
import java.util.List;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Removes a customer's personal data from everything that this service stores. Payloads are
 * compared in Java: they may be invalid UTF-8, and PostgreSQL's case folding depends on its locale.
 */
@Component
class Erasures {

  private static final String WAITING =
      """
      select event_id as id, order_id, payload from inbox
      where event_id > :after
      order by event_id
      limit 100
      """;

  private static final String DEAD_LETTERS =
      """
      select id, order_id, payload from dead_letter
      where id > :after and payload is not null
      order by id
      limit 100
      """;

  private static final UUID LOWEST_ID = new UUID(0, 0);

  /** How many waiting emails and dead letters contained the customer's data. */
  record Counts(int waiting, int letters) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Stored<K>(K id, @Nullable UUID order, byte[] payload) {}

  private final JdbcClient jdbc;
  private final CustomerData data;

  Erasures(JdbcClient jdbc, CustomerData data) {
    this.jdbc = jdbc;
    this.data = data;
  }

  /** Erases a customer. Repeating the call after a failure completes the erasure. */
  Counts erase(ErasedCustomer customer) {
    int waiting = scan(WAITING, UUID.class, LOWEST_ID, customer, data::eraseWaiting);
    int letters = scan(DEAD_LETTERS, Long.class, 0L, customer, data::eraseDeadLetter);
    if (letters > 0) { // one of them may have been replayed in between
      waiting += scan(WAITING, UUID.class, LOWEST_ID, customer, data::eraseWaiting);
    }
    data.eraseFromReasons(customer.address());
    return new Counts(waiting, letters);
  }

  private <K> int scan(
      String sql, Class<K> type, K first, ErasedCustomer customer, BiPredicate<K, byte[]> replace) {
    int replaced = 0;
    for (var page = page(sql, type, first);
        !page.isEmpty();
        page = page(sql, type, page.getLast().id())) {
      for (Stored<K> row : page) {
        byte[] erased = customer.removeFrom(row.payload(), row.order());
        if (erased != null && replace.test(row.id(), erased)) {
          replaced++;
        }
      }
    }
    return replaced;
  }

  private <K> List<Stored<K>> page(String sql, Class<K> type, K after) {
    return jdbc.sql(sql)
        .param("after", after)
        .query(
            (row, _) ->
                new Stored<>(
                    row.getObject("id", type),
                    row.getObject("order_id", UUID.class),
                    row.getBytes("payload")))
        .list();
  }
}
