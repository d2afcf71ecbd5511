package id.kabar.orders.order;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Holds the orders. Ids are time-ordered, so that descending ids are the newest orders first. */
@Repository
class Orders {

  private final JdbcClient jdbc;
  private final MeterRegistry meters;

  Orders(JdbcClient jdbc, MeterRegistry meters) {
    this.jdbc = jdbc;
    this.meters = meters;
  }

  void add(Order order) {
    CustomerName name = order.customerName();
    JdbcClient.StatementSpec statement =
        jdbc.sql(OrderSql.ADD)
            .param("id", order.id())
            .param("customerEmail", order.customerEmail().value())
            .param("totalAmount", order.totalAmount())
            .param("currency", order.currency())
            .param("customerLocale", order.customerLocale())
            .param("customerName", name == null ? null : name.value())
            .param("status", order.status().name())
            .param("createdAt", order.createdAt().atOffset(ZoneOffset.UTC));
    timer("add").record((Runnable) statement::update);
  }

  /**
   * @throws OrderNotFound if there is none
   */
  Order find(UUID id) {
    return query("find", jdbc.sql(OrderSql.FIND).param("id", id)).stream()
        .findFirst()
        .orElseThrow(() -> new OrderNotFound(id));
  }

  /**
   * Pays or cancels a pending order, and locks it until the transaction ends. A refusal comes
   * without any write: a transaction around this may go on, and keep the refusal as its answer.
   *
   * @param paidAt when it was paid, if it was
   * @throws OrderNotPending if it is paid or cancelled already
   */
  Order change(UUID id, OrderStatus status, @Nullable Instant paidAt) {
    JdbcClient.StatementSpec statement =
        jdbc.sql(OrderSql.CHANGE)
            .param("id", id)
            .param("status", status.name())
            .param("paidAt", paidAt == null ? null : paidAt.atOffset(ZoneOffset.UTC));
    return query("change", statement).stream()
        .findFirst()
        .orElseThrow(() -> new OrderNotPending(find(id), status));
  }

  /** At most so many, the newest first. */
  List<Order> newest(
      @Nullable EmailAddress customer, @Nullable OrderStatus status, UUID before, int limit) {
    JdbcClient.StatementSpec statement =
        customer != null
            ? jdbc.sql(OrderSql.NEWEST_OF_CUSTOMER).param("customer", customer.spellings())
            : jdbc.sql(status == null ? OrderSql.NEWEST : OrderSql.NEWEST_OF_STATUS);
    statement
        .param("status", status == null ? null : status.name())
        .param("before", before)
        .param("limit", limit);
    return query("newest", statement);
  }

  private List<Order> query(String method, JdbcClient.StatementSpec statement) {
    return requireNonNull(timer(method).record(() -> statement.query(Orders::order).list()));
  }

  /** The name that the metric had when Spring Data ran these statements. */
  private Timer timer(String method) {
    return meters.timer(
        "spring.data.repository.invocations", "repository", "Orders", "method", method);
  }

  private static Order order(ResultSet row, int number) throws SQLException {
    String name = row.getString("customer_name");
    OffsetDateTime paidAt = row.getObject("paid_at", OffsetDateTime.class);
    return new Order(
        row.getObject("id", UUID.class),
        new EmailAddress(row.getString("customer_email")),
        row.getLong("total_amount"),
        row.getString("currency"),
        row.getString("customer_locale"),
        name == null ? null : new CustomerName(name),
        OrderStatus.valueOf(row.getString("status")),
        row.getObject("created_at", OffsetDateTime.class).toInstant(),
        paidAt == null ? null : paidAt.toInstant());
  }
}
