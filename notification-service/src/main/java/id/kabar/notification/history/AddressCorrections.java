package id.kabar.notification.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Corrects an order's address for an operator. order-service stores and audits the correction. */
@Component
class AddressCorrections {

  private static final Logger log = LoggerFactory.getLogger(AddressCorrections.class);

  /**
   * An operator's request.
   *
   * @param to the right address
   */
  record Request(@Nullable String to, @Nullable String reason) {}

  private final OrderService orders;
  private final CorrectedOrders corrected;
  private final HistoryQueries queries;

  AddressCorrections(OrderService orders, CorrectedOrders corrected, HistoryQueries queries) {
    this.orders = orders;
    this.corrected = corrected;
    this.queries = queries;
  }

  /**
   * Corrects the address of the subject's order.
   *
   * @param email the email whose address the operator found to be wrong, if the request names one
   */
  void correct(HistorySubject subject, @Nullable UUID email, Request request, String operator) {
    requireCustomersAddress(subject, subject.selected(email));
    UUID order = subject.aggregateId();
    String reason = Problems.reason(request.reason());
    String address = TypedAddress.read(requireNonNullElse(request.to(), ""));
    orders.correctAddress(order, address, operator, reason);
    corrected.add(List.of(order));
    log.info("Operator {} corrected the address of order {}", operator, order);
  }

  /** The warehouse's new address must not become the customer's. */
  private void requireCustomersAddress(HistorySubject subject, @Nullable UUID email) {
    if (subject.order() == null) {
      throw notTheCustomers("This email has no order whose address could be corrected.");
    }
    if (email != null) {
      List<OrderEvent> events = orders.events(subject.aggregateId());
      if (queries
          .of(subject.aggregateId(), events)
          .eventOf(email, events)
          .filter(OrderEvent::hasOtherRecipient)
          .isPresent()) {
        throw notTheCustomers("This email does not go to the order's customer.");
      }
    }
  }

  private static RuntimeException notTheCustomers(String cause) {
    return Problems.of(
        HttpStatus.CONFLICT,
        "address-not-correctable",
        cause
            + " Resend it to another address instead, without a correction: `kabar order ID --resend --to ADDRESS --reason TEXT`.");
  }
}
