package id.kabar.orders.order.correction;

import id.kabar.orders.values.customer.EmailAddress;
import org.jspecify.annotations.Nullable;

/**
 * The right address of an order, and what the order's history records about the change.
 *
 * @param caller the subject of the request's token, or shop-outbox; null if the API is open
 */
public record NewCorrection(
    EmailAddress address,
    @Nullable String caller,
    @Nullable String requestedBy,
    @Nullable String reason) {

  public static final String BY_ROW = "shop-outbox";
}
