package id.kabar.orders.order;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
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
public class OrderCorrections {

  private static final Logger log = LoggerFactory.getLogger(OrderCorrections.class);

  private final VisibleOrders orders;
  private final AddressCorrections corrections;
  private final Clock clock;

  OrderCorrections(VisibleOrders orders, AddressCorrections corrections, Clock clock) {
    this.orders = orders;
    this.corrections = corrections;
    this.clock = clock;
  }

  public Recorded<Order> correct(OrderSelector selector, NewCorrection correction) {
    Order order = orders.lock(selector);
    boolean changed = order.correctAddress(correction.address());
    if (changed) {
      corrections.save(new AddressCorrection(order.id(), correction, clock.instant()));
      log.info("Correcting the address of order {}", order.id());
    }
    return new Recorded<>(order, changed);
  }

  /** The corrections of an order, oldest first. */
  @Transactional(readOnly = true)
  public List<AddressCorrection> of(UUID orderId) {
    return corrections.findByOrderIdOrderById(orderId);
  }
}
