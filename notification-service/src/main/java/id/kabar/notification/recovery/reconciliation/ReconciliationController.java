package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the balance to operators. */
@RestController
class ReconciliationController {

  private final ReconciliationReports reports;
  private final OrderService orders;

  ReconciliationController(ReconciliationReports reports, OrderService orders) {
    this.reports = reports;
    this.orders = orders;
  }

  @Operation(summary = "Get the reconciliation balance")
  @GetMapping("/reconciliation")
  ReconciliationReport getReconciliation(
      @RequestParam(required = false) @Nullable String from,
      @RequestParam(required = false) @Nullable String to) {
    Instant start = parse("from", from);
    Instant end = parse("to", to);
    if (start != null && end != null && end.isBefore(start)) {
      throw Problems.badRequest("to: must not be earlier than from");
    }
    ReconciliationReport report = reports.of(start, end);
    try {
      return report.with(orders.rejectedReports(null), shopOutbox());
    } catch (OrderLookupFailed unavailable) {
      return report; // the balance does not depend on order-service, and null means unknown
    }
  }

  private ShopOutbox shopOutbox() {
    try {
      return orders.shopOutbox();
    } catch (OrderLookupFailed failure) { // it also times out when the shop's database hangs
      return ShopOutbox.unreadable(String.valueOf(failure.getMessage()));
    }
  }

  private static @Nullable Instant parse(String parameter, @Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    String rule =
        parameter
            + ": must be a time from 1970 to 9999 with an offset, such as 2026-12-24T00:00:00Z";
    try {
      // An unencoded plus sign in the offset arrives as a space.
      OffsetDateTime time = OffsetDateTime.parse(text.strip().replace(' ', '+'));
      if (time.getYear() < 1970 || time.getYear() > 9999) {
        throw Problems.badRequest(rule);
      }
      return time.toInstant().truncatedTo(ChronoUnit.MICROS);
    } catch (DateTimeParseException e) {
      throw Problems.badRequest(rule);
    }
  }
}
