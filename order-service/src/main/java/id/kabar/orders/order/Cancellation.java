package id.kabar.orders.order;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A cancellation as the shop reports it.
 *
 * @param cancelledAt null for now
 */
public record Cancellation(@Nullable Long revision, @Nullable Instant cancelledAt) {

  public static final Cancellation NOW = new Cancellation(null, null);
}
