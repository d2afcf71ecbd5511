package id.kabar.orders.order;

import java.util.UUID;

/** An erased order cannot get an address again. */
public final class CustomerErased extends OrderRejection {

  CustomerErased(UUID id) {
    super("The customer of order " + id + " was erased, so its address cannot be corrected.");
  }
}
