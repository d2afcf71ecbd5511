package id.kabar.model;

import static id.kabar.model.Report.Type.CANCELLATION;
import static id.kabar.model.Report.Type.CORRECTION;
import static id.kabar.model.Report.Type.ERASURE;
import static id.kabar.model.Report.Type.PAYMENT;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Checks that each order ends as its newest reports say, in whichever order they arrived. */
record NewestReports(World world, Shop shop) {

  /** An erased order is skipped, because the erasure has closed its open rows. */
  void check() {
    for (Customer customer : shop.customers()) {
      if ((customer.has(CANCELLATION) || customer.has(CORRECTION)) && !customer.has(ERASURE)) {
        world.orderOf(customer).ifPresent(order -> check(customer, order));
      }
    }
  }

  private static void check(Customer customer, JsonNode order) {
    // Limit: without revisions, Kabar applies a payment and a cancellation as they arrive.
    if (customer.usesRevisions) {
      require(
          customer,
          "paid",
          order.required("status").asString().equals("PAID"),
          customer.hasInKabar(PAYMENT));
      require(
          customer,
          "cancelled",
          order.hasNonNull("cancelledAt"),
          Edits.isCancelledInKabar(customer));
    }
    List<Report> applied = customer.all(CORRECTION).stream().filter(each -> each.inKabar).toList();
    if (!applied.isEmpty() && !customer.isAddressInDoubt()) {
      require(
          customer,
          "address",
          order.required("customerEmail").asString(),
          customer.isExpired() ? ExpiredData.PLACEHOLDER : applied.getLast().address());
    }
  }

  private static void require(Customer customer, String field, Object actual, Object expected) {
    Guarantee.NEWEST_REPORT_WINS.require(
        actual.equals(expected),
        () -> customer + " has " + field + "=" + actual + " instead of " + expected);
  }
}
