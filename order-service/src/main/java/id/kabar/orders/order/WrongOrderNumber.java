package id.kabar.orders.order;

import java.util.UUID;

/** A request has the id of an order, but not its number. The message omits the field's name. */
public final class WrongOrderNumber extends OrderRejection {

  WrongOrderNumber(UUID id) {
    super("is not the number of order " + id);
  }
}
