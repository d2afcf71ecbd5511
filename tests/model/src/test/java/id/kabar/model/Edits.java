package id.kabar.model;

import java.math.BigDecimal;
import java.util.Map;

/**
 * Orders that change under their own number. A report's revision is its place among its customer's.
 */
final class Edits {

  private static final int FIRST_TOTAL = 1000;
  private static final int ADDED_ITEM = 200;

  private Edits() {}

  static int totalOf(Customer customer) {
    return FIRST_TOTAL + ADDED_ITEM * customer.all(Report.Type.REVISION).size();
  }

  static boolean canRevise(Customer customer) {
    return customer.usesRevisions && customer.hasOrder() && !customer.has(Report.Type.CANCELLATION);
  }

  /** Adds an item, before or after the payment. */
  static Report revise(Customer customer) {
    return Shop.withCustomer(
        customer.add(
            Report.Type.REVISION,
            null,
            Map.of(
                "orderNumber",
                customer.number,
                "data",
                Map.of("note", customer.marker() + "note"))));
  }

  /** An order is cancelled at most once before its payment, and once after it. */
  static boolean canCancel(Customer customer) {
    if (!customer.isRecorded()) {
      return false;
    }
    if (!customer.has(Report.Type.PAYMENT)) {
      return customer.isUnpaid() && !customer.has(Report.Type.SHIPMENT);
    }
    return customer.usesRevisions
        && customer.all(Report.Type.CANCELLATION).stream()
            .allMatch(each -> each.email.kind().equals("cancellation"));
  }

  /** With a revision, the money may also arrive after a cancellation. */
  static boolean canPay(Customer customer) {
    return customer.isUnpaid()
        || (customer.usesRevisions && customer.hasOrder() && !customer.has(Report.Type.PAYMENT));
  }

  /** The first refund exceeds the payment if an item was added since. */
  static int nextRefund(Customer customer) {
    return customer.has(Report.Type.REFUND) ? 1 : totalOf(customer) - ADDED_ITEM / 2;
  }

  /** A receipt shows a total that its payment reported, even if it is resent or recovered. */
  static void checkTotal(SimulatedProvider.Message message, Report report) {
    Guarantee.RECEIPT_SHOWS_PAYMENT.require(
        report.type != Report.Type.PAYMENT
            || report.totals.stream()
                .anyMatch(
                    total ->
                        message
                            .content()
                            .text()
                            .contains("Total: €" + BigDecimal.valueOf(total, 2))),
        () -> report + " reported " + report.totals + ": " + message.content().text());
  }
}
