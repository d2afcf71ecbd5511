package id.kabar.orders.order;

import java.time.Clock;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Corrects the addresses of orders, and audits it. Transactions work as in {@link OrderPayments}.
 */
@Service
@Transactional(noRollbackFor = {OrderRejection.class, ErrorResponseException.class})
class OrderCorrections {

  private static final Logger log = LoggerFactory.getLogger(OrderCorrections.class);

  private final VisibleOrders orders;
  private final AddressCorrections corrections;
  private final Clock clock;

  OrderCorrections(VisibleOrders orders, AddressCorrections corrections, Clock clock) {
    this.orders = orders;
    this.corrections = corrections;
    this.clock = clock;
  }

  Recorded<Order> correct(@Nullable UUID id, CorrectAddress request, @Nullable String caller) {
    Order order = orders.lock(id, request.orderNumber());
    boolean changed = order.correctAddress(request.customerEmail());
    if (changed) {
      corrections.save(new AddressCorrection(order.id(), request, caller, clock.instant()));
      log.info("Correcting the address of order {}", order.id());
    }
    return new Recorded<>(order, changed);
  }
}
