package id.kabar.notification.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.OrderService;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

  AddressCorrections(OrderService orders, CorrectedOrders corrected) {
    this.orders = orders;
    this.corrected = corrected;
  }

  void correct(UUID order, Request request, String operator) {
    String reason = Problems.reason(request.reason());
    String address = TypedAddress.read(requireNonNullElse(request.to(), ""));
    orders.correctAddress(order, address, operator, reason);
    corrected.add(List.of(order));
    log.info("Operator {} corrected the address of order {}", operator, order);
  }
}
