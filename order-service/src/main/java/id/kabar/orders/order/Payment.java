package id.kabar.orders.order;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The payment of an order.
 *
 * @param paidAt when the customer paid; null for now
 * @param silent whether it is recorded without an event, and so without a receipt
 */
public record Payment(@Nullable Instant paidAt, boolean silent) {

  public static final Payment NOW = new Payment(null, false);
}
