package id.kabar.orders.order;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Some orders, newest first, and where to go on. */
record OrderPage(
    List<Order> orders,
    @Schema(description = "The next page's `after`; null on the last page")
        @Nullable String next) {}
