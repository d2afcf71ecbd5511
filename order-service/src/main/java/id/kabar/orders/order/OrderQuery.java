package id.kabar.orders.order;

import id.kabar.orders.values.customer.EmailAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;

/** The filters and the page of a request to list orders. */
public record OrderQuery(
    @Nullable OrderStatus status,
    UUID before,
    int limit,
    @Nullable EmailAddress customer,
    @Nullable String orderNumber) {

  /**
   * Orders, newest first.
   *
   * @param next the {@code before} of the next page; null on the last page
   */
  public record Page(List<Order> orders, @Nullable UUID next) {}

  private static final int ROWS_PER_QUERY = 20;

  /** Items and data after which a page ends early; a hundred large orders would fill the heap. */
  private static final int MAX_PAGE_BYTES = 1024 * 1024;

  /** Runs the query for one customer, or for all if that is null. */
  Page run(Orders orders, @Nullable EmailAddress owner) {
    List<Order> page = new ArrayList<>();
    int bytes = 0;
    UUID last = before;
    while (true) {
      // One more than fits shows whether a next page exists.
      int rows = Math.min(ROWS_PER_QUERY, limit - page.size()) + 1;
      List<Order> found = find(orders, owner, last, rows);
      for (Order order : found) {
        if (page.size() == limit || bytes >= MAX_PAGE_BYTES) {
          return new Page(page, last);
        }
        page.add(order);
        bytes += order.receipt().bytes();
        last = order.id();
      }
      if (found.size() < rows) {
        return new Page(page, null);
      }
    }
  }

  private List<Order> find(Orders orders, @Nullable EmailAddress owner, UUID below, int rows) {
    if (orderNumber != null) {
      return orders.findByOrderNumberAndIdLessThan(orderNumber, below).stream()
          .filter(order -> status == null || order.status() == status)
          .filter(order -> owner == null || owner.isSameMailbox(order.customerEmail()))
          .toList();
    }
    if (owner != null) {
      return orders.findByCustomer(
          owner.spellings(), owner.pattern(), status == null ? null : status.name(), below, rows);
    }
    return status == null
        ? orders.findByIdLessThanOrderByIdDesc(below, Limit.of(rows))
        : orders.findByStatusAndIdLessThanOrderByIdDesc(status, below, Limit.of(rows));
  }
}
