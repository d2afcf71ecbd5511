package id.kabar.orders.erasure;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Collection;
import java.util.List;

/** What an erasure found. */
record Erased(
    @Schema(description = "0 if no order has this address") int orders,
    @Schema(description = "Requested emails of those orders, and others to this address")
        int emails,
    @Schema(description = "The files of those orders and emails") int attachments,
    int events,
    @Schema(description = "Responses stored under idempotency keys") int answers,
    @Schema(description = "The spellings of the address, for notification-service's erasure")
        Collection<String> addresses,
    List<String> orderIds,
    @Schema(description = "The emails to this address that belong to none of those orders")
        List<String> emailIds,
    String message) {}
