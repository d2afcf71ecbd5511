package id.kabar.orders.report;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.Recorded;
import java.util.ArrayList;
import java.util.List;

/** What the shop must know about a report that was accepted, through either entrance. */
public final class Warnings {

  private static final InvalidField ERASED =
      new InvalidField(
          "customerEmail", "was erased at the customer's request, so no email is sent");

  private Warnings() {}

  public static List<InvalidField> of(Recorded<?> result) {
    if (result.value() instanceof ReportType.WithWarnings own && own.warnings() != null) {
      return own.warnings();
    }
    List<InvalidField> warnings = new ArrayList<>();
    if (result.attachmentWarning() != null) {
      warnings.add(new InvalidField("attachments", result.attachmentWarning()));
    }
    if (result.ignored() != null) {
      warnings.add(new InvalidField(result.ignored().field(), result.ignored().message()));
    }
    if (isErased(result)) {
      warnings.add(ERASED);
    }
    return warnings;
  }

  static boolean isErased(Recorded<?> result) {
    return switch (result.value()) {
      case Order order -> order.isErased();
      case OrderEvent event -> event.order().customerEmail().equals(EmailAddress.ERASED);
      case ReportType.WithWarnings own -> own.erased();
      default -> false;
    };
  }
}
