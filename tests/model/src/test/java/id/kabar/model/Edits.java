package id.kabar.model;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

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
    return customer.usesRevisions && customer.hasOrder();
  }

  /** Adds an item, also after the payment or a cancellation. */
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

  static boolean canReopen(Customer customer) {
    return canRevise(customer)
        && customer.has(Report.Type.CANCELLATION)
        && !customer.has(Report.Type.PAYMENT);
  }

  /** An edit with {@code payLater} undoes the cancellation of an unpaid order. */
  static Report reopen(Customer customer) {
    Report report = revise(customer);
    report.body.put("payLater", true);
    return report;
  }

  /** An order is cancelled at most once before its payment, and once after it. */
  static boolean canCancel(Customer customer) {
    if (!customer.has(Report.Type.PAYMENT)) {
      return customer.isUnpaid() && !customer.has(Report.Type.SHIPMENT);
    }
    return customer.all(Report.Type.CANCELLATION).stream()
        .allMatch(each -> each.isKind("cancellation"));
  }

  /** With a revision, the money may also arrive after a cancellation. */
  static boolean canPay(Customer customer) {
    return customer.isUnpaid()
        || customer.hasUnreportedOrder()
        || (customer.usesRevisions && customer.hasOrder() && !customer.has(Report.Type.PAYMENT));
  }

  /** The first refund exceeds the payment if an item was added since. */
  static int nextRefund(Customer customer) {
    return customer.has(Report.Type.REFUND) ? 1 : totalOf(customer) - ADDED_ITEM / 2;
  }

  /** Whether Kabar lacks the edit that has raised the total. */
  static boolean exceedsTotalInKabar(Report refund) {
    return refund.customer.reports.stream()
        .filter(each -> each.inKabar)
        .flatMap(each -> each.totals.stream())
        .noneMatch(total -> total >= (int) refund.body.get("amount"));
  }

  /** Whether Kabar accepts a shipment before the payment. */
  static boolean isPaidLaterInKabar(Customer customer) {
    return decidingReport(customer).filter(each -> each.body.containsKey("payLater")).isPresent();
  }

  /** The newest report in Kabar that places, reopens, pays or cancels the order. */
  private static Optional<Report> decidingReport(Customer customer) {
    return customer.reports.stream()
        .filter(each -> each.inKabar)
        .filter(
            each ->
                each.is(Report.Type.PAYMENT, Report.Type.CANCELLATION)
                    || each.body.containsKey("payLater"))
        .max(Comparator.comparingInt(Report::position));
  }

  static boolean isCancelledInKabar(Customer customer) {
    return decidingReport(customer).filter(each -> each.is(Report.Type.CANCELLATION)).isPresent();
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
