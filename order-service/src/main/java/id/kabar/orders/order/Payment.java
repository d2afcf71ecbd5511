package id.kabar.orders.order;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The payment of an order.
 *
 * @param paidAt when the customer paid; null for now
 * @param silent whether it is recorded without an event, and so without a receipt
 * @param revision with one, it is also recorded for a cancelled order
 */
public record Payment(@Nullable Instant paidAt, boolean silent, @Nullable Long revision) {

  public static final Payment NOW = new Payment(null, false, null);
}
