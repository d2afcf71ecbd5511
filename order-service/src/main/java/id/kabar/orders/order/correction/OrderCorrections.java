package id.kabar.orders.order.correction;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.recovery.RowOrigin;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.ErrorResponseException;

/**
 * Corrects the addresses of orders, and audits it. Transactions work as in {@code OrderPayments}.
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
    return correct(orders.lock(selector), correction, null);
  }

  /**
   * Applies a row of the shop's outbox once, because repeating it could undo a later correction. A
   * row that was edited to an address that the order never had is a new correction.
   */
  public Recorded<Order> correctOnce(
      OrderSelector selector, NewCorrection correction, RowOrigin row) {
    Order order = orders.lock(selector);
    String rowKey = row.key();
    if (corrections.wasApplied(order.id(), rowKey) && order.hasHad(correction.address())) {
      return new Recorded<>(order, false);
    }
    Recorded<Order> result =
        row.recovered() && corrections.wasCorrectedOverHttpSince(order.id(), rowKey)
            ? addAsFormer(order, correction.address())
            : correct(order, correction, row);
    corrections.markApplied(order.id(), rowKey); // even if the order already had the address
    return result;
  }

  /** A recovered row must not undo a later correction, but other rows may name its address. */
  private static Recorded<Order> addAsFormer(Order order, EmailAddress address) {
    EmailAddress current = order.customerEmail();
    if (!order.hasHad(address)) {
      order.correctAddress(address);
      order.correctAddress(current);
    }
    return new Recorded<>(order, false);
  }

  private Recorded<Order> correct(Order order, NewCorrection correction, @Nullable RowOrigin row) {
    boolean changed = order.correctAddress(correction.address());
    if (changed) {
      corrections.save(new AddressCorrection(order.id(), correction, clock.instant()));
      log.info("Correcting the address of order {}", order.id());
    }
    corrections.confirm(
        order.id(),
        clock.instant(),
        row == null ? null : row.key(),
        row != null && row.recovered());
    return new Recorded<>(order, changed);
  }

  /** Whether a correction row was applied, or superseded by a later correction or an erasure. */
  public boolean isResolved(String orderNumber, String rowKey) {
    return corrections.isResolved(orderNumber, rowKey);
  }

  /** The corrections of an order, oldest first. */
  @Transactional(readOnly = true)
  public List<AddressCorrection> of(UUID orderId) {
    return corrections.findByOrderIdOrderById(orderId);
  }
}
