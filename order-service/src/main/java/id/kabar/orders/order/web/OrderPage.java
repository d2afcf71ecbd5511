package id.kabar.orders.order.web;

import id.kabar.orders.order.OrderQuery;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A page of orders, newest first. */
record OrderPage(
    List<OrderView> orders,
    @Schema(description = "The next page's `after`; null on the last page") @Nullable String next) {

  static OrderPage of(OrderQuery.Page page) {
    UUID next = page.next();
    return new OrderPage(
        page.orders().stream().map(OrderView::of).toList(),
        next == null ? null : OrderListParameters.cursor(next));
  }
}
