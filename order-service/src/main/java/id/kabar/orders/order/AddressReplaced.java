package id.kabar.orders.order;

import java.util.UUID;

/** A correction that may be a late retry must not undo a newer one. */
public final class AddressReplaced extends OrderRejection {

  AddressReplaced(UUID id) {
    super(
        "A correction has replaced this address of order "
            + id
            + ", so this request may be a late retry, and nothing was changed. To return to the address, send the request with a new Idempotency-Key.");
  }
}
