package id.kabar.notification.operations.support.list;

import id.kabar.notification.orderservice.RejectedReport;
import java.time.Instant;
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
    if (report.kind().equals("email")
        && report.status() == 400
        && report.errors().contains(new RejectedReport.Fault("to"))) {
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
              " after the customer was erased" + effect + "An operator can dismiss this entry.";
          case "address-in-doubt" ->
              " after a correction of the order's address had failed"
                  + effect
                  + "Correct the order's address, even to the same one; an operator must then retry the request.";
          case null, default -> fault + effect + "Ask the shop's developers to correct it.";
        };
  }
}
