package id.kabar.orders.order;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of orders, newest first. */
record OrderPage(
    List<OrderView> orders,
    @Schema(description = "The next page's `after`; null on the last page")
        @Nullable String next) {}
