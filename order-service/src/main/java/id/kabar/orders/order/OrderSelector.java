package id.kabar.orders.order;

import id.kabar.orders.values.customer.EmailAddress;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies an order by its id, its number or both. Every value that is given must match. */
public record OrderSelector(
    @Nullable UUID id,
    @Nullable String number,
    @Nullable EmailAddress customer,
    @Nullable String brand) {

  public OrderSelector(
      @Nullable UUID id, @Nullable String number, @Nullable EmailAddress customer) {
    this(id, number, customer, null);
  }
}
