package id.kabar.orders.privacy.erasure;

import id.kabar.orders.shopoutbox.erasure.RowErasures;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    @Schema(description = "The `events` of notification-service's erasure")
        List<String> emailEventIds,
    @Schema(description = "The orders and emails that were kept, and may be another person's")
        int kept,
    @Schema(description = "The `kept` of notification-service's erasure") List<UUID> keptIds,
    @Schema(description = Erased.UNFINISHED) List<Subject> unfinished,
    @Schema(description = "The keys, references and order numbers that still contain the address")
        int keysWithAddress,
    String message,
    @Schema(description = "The rows of the shop's outbox that were blanked or lost the address")
        int rows,
    @Schema(description = "Why the shop's outbox is not erased yet; Kabar retries. Null if it is")
        @Nullable String shopOutboxPending) {

  static final String DONE = "The customer's personal data was erased.";
  static final String UNFINISHED =
      "The unpaid or unshipped orders, whose later emails are not sent after the erasure";

  Erased with(RowErasures.Result inShop) {
    return new Erased(
        orders,
        emails,
        attachments,
        events,
        answers,
        addresses,
        orderIds,
        emailIds,
        emailEventIds,
        kept,
        keptIds,
        unfinished,
        keysWithAddress,
        message,
        inShop.rows(),
        inShop.pending());
  }

  Erased plus(Erased later) {
    return new Erased(
        orders + later.orders,
        emails + later.emails,
        attachments + later.attachments,
        events + later.events,
        answers + later.answers,
        addresses,
        Stream.concat(orderIds.stream(), later.orderIds.stream()).toList(),
        Stream.concat(emailIds.stream(), later.emailIds.stream()).toList(),
        Stream.concat(emailEventIds.stream(), later.emailEventIds.stream()).toList(),
        kept + later.kept,
        Stream.concat(keptIds.stream(), later.keptIds.stream()).distinct().toList(),
        Stream.concat(unfinished.stream(), later.unfinished.stream()).toList(),
        Math.max(keysWithAddress, later.keysWithAddress), // both passes count those of kept orders
        DONE,
        rows,
        shopOutboxPending);
  }
}
