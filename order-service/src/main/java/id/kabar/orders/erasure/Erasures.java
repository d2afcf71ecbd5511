package id.kabar.orders.erasure;

import static java.util.stream.Collectors.toSet;

import id.kabar.operators.StoredAddress;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.order.OrderStatus;
import id.kabar.support.database.LongRunningDataSource;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Takes a customer's address and name out of all that is stored here. What takes long commits by
 * itself, so that no relay waits. The orders come last: after a failure the next call finds them
 * again, and does the rest.
 */
@Service
class Erasures {

  /** The clocks of the database and of those who placed the orders may differ. */
  private static final Duration APART = Duration.ofDays(1);

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;

  Erasures(DataSource connections) {
    DataSource longRunning = new LongRunningDataSource(connections);
    this.jdbc = JdbcClient.create(longRunning);
    this.transaction = new TransactionTemplate(new JdbcTransactionManager(longRunning));
  }

  /**
   * What was found.
   *
   * @param addresses every way in which orders and events may have written the address
   * @param orderIds the orders
   */
  record Erased(
      int orders, int events, int answers, Collection<String> addresses, List<String> orderIds) {}

  private record Found(String id, OffsetDateTime createdAt, OrderStatus status) {

    boolean isPaid() {
      return status == OrderStatus.PAID;
    }
  }

  Erased erase(EmailAddress customer) {
    OffsetDateTime begun = OffsetDateTime.now(ZoneOffset.UTC);
    Collection<String> spellings = customer.spellings();
    StoredAddress address = new StoredAddress(spellings);
    List<Found> orders = orders(ErasureSql.ORDERS_OF, spellings);
    OffsetDateTime oldest =
        orders.stream().map(Found::createdAt).min(OffsetDateTime::compareTo).orElse(begun);
    List<String> ids = orders.stream().map(Found::id).toList();
    int events = eraseWaitingEvents(ids) + erasePublishedEvents(ids, oldest);
    jdbc.sql(ErasureSql.REASONS).param("pattern", address.pattern()).update();
    Set<String> paid = orders.stream().filter(Found::isPaid).map(Found::id).collect(toSet());
    return transaction.execute(_ -> eraseOrders(address, events, paid, begun));
  }

  private List<Found> orders(String statement, Collection<String> spellings) {
    return jdbc.sql(statement).param("customer", spellings).query(Found.class).list();
  }

  /**
   * @param paid whose events are erased already
   */
  private Erased eraseOrders(
      StoredAddress address, int events, Set<String> paid, OffsetDateTime begun) {
    List<Found> orders = orders(ErasureSql.ORDERS, address.spellings());
    // After the orders: until its order is erased, a payment may still store its answer.
    int answers = jdbc.sql(ErasureSql.ANSWERS).param("customer", address.inJson()).update();
    List<String> ids = orders.stream().map(Found::id).toList();
    List<String> paidMeanwhile =
        orders.stream()
            .filter(order -> order.isPaid() && !paid.contains(order.id()))
            .map(Found::id)
            .toList();
    int meanwhile = eraseWaitingEvents(ids); // a replay may have put some back
    if (!paidMeanwhile.isEmpty()) {
      meanwhile += erasePublishedEvents(paidMeanwhile, begun);
    }
    return new Erased(ids.size(), events + meanwhile, answers, address.spellings(), ids);
  }

  /** Before the published ones: meanwhile a relay may move them there. */
  private int eraseWaitingEvents(List<String> orders) {
    String[] ids = orders.toArray(String[]::new);
    return jdbc.sql(ErasureSql.WAITING_EVENTS).param("orders", ids).update()
        + jdbc.sql(ErasureSql.REPLAYED_EVENTS).param("orders", ids).update();
  }

  private int erasePublishedEvents(List<String> orders, OffsetDateTime since) {
    return jdbc.sql(ErasureSql.PUBLISHED_EVENTS)
        .param("orders", orders.toArray(String[]::new))
        .param("since", since.minus(APART))
        .update();
  }
}
