package id.kabar.orders.shopoutbox.erasure;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.UUID;

/** A row of {@code shop_erasure}. */
record PendingErasure(UUID id, String digest, boolean formerOnly, long ageMs) {

  boolean isFor(EmailAddress address) {
    return ErasedAddress.matches(digest, address, id.toString());
  }
}
