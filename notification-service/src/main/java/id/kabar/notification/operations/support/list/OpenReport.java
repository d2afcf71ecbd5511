package id.kabar.notification.operations.support.list;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.orderservice.RejectedReport;
import id.kabar.notification.orderservice.RejectedReport.Fault;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * A rejected report, as support staff see it.
 *
 * @param at when it was last rejected
 * @param summary what it means for the customer, and who can fix it
 * @param detail order-service's reason, for the shop's developers
 * @param canBeHandled whether support may dismiss it
 */
public record OpenReport(
    long id,
    String kind,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String reference,
    @Nullable String emailReference,
    Instant at,
    String summary,
    String detail,
    boolean canBeHandled) {

  static OpenReport of(RejectedReport report) {
    return new OpenReport(
        report.id(),
        report.kind(),
        report.orderId(),
        report.orderNumber(),
        report.reference(),
        report.emailReference(),
        report.lastAt(),
        summary(report),
        report.detail(),
        report.wrongRecipient());
  }

  public static String summary(RejectedReport report) {
    if (report.wrongRecipient()) {
      return "It was not sent, because the recipient's address is missing or invalid. Correct the address in the shop, and send the email again from there.";
    }
    String subject =
        switch (report.kind()) {
          case "payment", "cancellation", "refund", "shipment" ->
              "The shop told Kabar of a " + report.kind();
          case "order", "confirmation" -> "The shop told Kabar of an order";
          case "correction" -> "The shop told Kabar of a new address";
          case "email" -> "The shop requested an email";
          default -> "The shop sent a request";
        };
    String fault =
        switch (report.status()) {
          case 404 -> " for an order that Kabar does not know";
          case 409 -> " that conflicts with what Kabar has recorded";
          default -> " with missing or invalid details";
        };
    String effect =
        report.kind().equals("correction")
            ? ", so the address was not changed. "
            : ", so no email was sent for it. ";
    return subject
        + switch (StringUtils.getFilename(report.type())) {
          case "customer-data-expired" ->
              " after the customer's data had expired"
                  + effect
                  + "Correct the order's address, even to the same one; the shop must then repeat its request.";
          case "customer-erased" ->
              " after the customer was erased" + effect + "The shop need not repeat its request.";
          case "address-in-doubt" ->
              " after a correction of the order's address had failed"
                  + effect
                  + "Correct the order's address, even to the same one; an operator must then retry the request.";
          case null, default -> fault + fields(report) + effect + fix(report);
        }
        + " Only an operator can dismiss this entry, with kabar rejected --dismiss "
        + report.id()
        + ".";
  }

  private static String fields(RejectedReport report) {
    return report.errors().isEmpty()
        ? ""
        : report.errors().stream()
            .map(OpenReport::nameOf)
            .distinct()
            .collect(joining(", ", " (", ")"));
  }

  private static String nameOf(Fault fault) {
    return switch (fault.field()) {
      case "customerEmail" -> "the customer's address";
      case "to" -> "the recipient's address";
      default -> fault.field();
    };
  }

  private static String fix(RejectedReport report) {
    return report.status() == 400 && report.errors().equals(List.of(new Fault("customerEmail")))
        ? "Correct the address in the shop, which must then repeat its request."
        : "Ask the shop's developers to correct it.";
  }
}
