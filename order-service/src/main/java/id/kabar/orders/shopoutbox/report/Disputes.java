package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.api.Problem;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;

/**
 * Withholds the rows of a number that was also reported for another customer. A shop that uses a
 * number twice, for example after a restore, sees no 409 and continues. Its next rows would reach
 * the customer of the first order.
 */
@Component
class Disputes {

  private final RejectedReports rejected;
  private final VisibleOrders orders;

  Disputes(RejectedReports rejected, VisibleOrders orders) {
    this.rejected = rejected;
    this.orders = orders;
  }

  /** A dispute ends when a correction gives its address to the order. */
  void requireNone(String number) {
    if (!open(number, List.of()).isEmpty()) {
      throw disputed();
    }
  }

  /**
   * A correction to a disputed address shows that both reports mean the same order.
   *
   * @param waiting the addresses of the orders and payments before it that have not had their turn
   */
  void requireNoneOrFor(String number, EmailAddress corrected, List<EmailAddress> waiting) {
    List<Optional<ErasedAddress>> open = open(number, waiting);
    if (!open.isEmpty()
        && open.stream()
            .flatMap(Optional::stream)
            .noneMatch(it -> ErasedAddress.matches(it.stored(), corrected, number))) {
      throw disputed();
    }
  }

  private List<Optional<ErasedAddress>> open(String number, List<EmailAddress> waiting) {
    return Stream.concat(
            rejected.disputesOf(number).stream(),
            waiting.stream().map(it -> Optional.of(ErasedAddress.of(it, number, List.of()))))
        .filter(address -> address.filter(it -> lock(number).addresses().contains(it)).isEmpty())
        .toList();
  }

  private Order lock(String number) {
    return orders.lock(new OrderSelector(null, number, null));
  }

  private static ErrorResponseException disputed() {
    return Problem.CUSTOMER_MISMATCH.exception(
        "This order number was also reported for another customer, so this row may belong to either order; `kabar rejected` lists that report. If the customer has a new address, correct it with `kabar order NUMBER --correct-address`; otherwise give the second order another number. Then retry the order's failed rows, oldest first.");
  }
}
