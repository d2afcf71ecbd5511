package id.kabar.orders.order.request;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.values.customer.EmailAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the shop must know about a report that was accepted, through either entrance. */
public final class Warnings {

  private static final InvalidField ERASED =
      new InvalidField(
          "customerEmail", "was erased at the customer's request, so no email is sent");

  private static final String NEVER_ERASED =
      "contains the recipient's address, but is kept even after an erasure; use an id in future reports";

  /** A result of a use case that has warnings of its own. */
  public interface Own {

    @Nullable List<InvalidField> warnings();

    boolean erased();
  }

  private Warnings() {}

  public static List<InvalidField> of(Recorded<?> result) {
    if (result.value() instanceof Warnings.Own own && own.warnings() != null) {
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
    warnings.addAll(
        switch (result.value()) {
          case Order it -> ofIdentifier("orderNumber", it.orderNumber(), it.customerEmail());
          case OrderRefunded it ->
              ofIdentifier("reference", it.reference(), it.order().customerEmail());
          case ParcelEvent it ->
              ofIdentifier("reference", it.parcel().reference(), it.order().customerEmail());
          default -> List.of();
        });
    return warnings;
  }

  /** Warns if a field that is never erased contains one of these addresses. */
  public static List<InvalidField> ofIdentifier(
      String field, @Nullable String value, @Nullable EmailAddress... addresses) {
    return value != null
            && Arrays.stream(addresses).anyMatch(it -> it != null && it.isPartOf(value))
        ? List.of(new InvalidField(field, NEVER_ERASED))
        : List.of();
  }

  public static boolean isErased(Recorded<?> result) {
    return switch (result.value()) {
      case Order order -> order.isErased();
      case OrderEvent event -> event.order().customerEmail().equals(EmailAddress.ERASED);
      case Warnings.Own own -> own.erased();
      default -> false;
    };
  }
}
