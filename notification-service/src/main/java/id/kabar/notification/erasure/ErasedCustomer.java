package id.kabar.notification.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.StoredEvent;
import id.kabar.operators.StoredAddress;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The customer to erase.
 *
 * @param orders the ids of their orders and requested emails, which may have been resent to other
 *     addresses
 */
record ErasedCustomer(StoredAddress address, Set<UUID> orders) {

  /**
   * Returns whether the event is of one of their orders or requested emails, or has their address.
   */
  boolean isIn(byte @Nullable [] payload, @Nullable UUID order) {
    StoredEvent event = StoredEvent.of(payload);
    if (Stream.of(order, event.uuid("emailId")).anyMatch(id -> id != null && orders.contains(id))) {
      return true;
    }
    String recipient = event.text("customerEmail");
    if (recipient != null && Addresses.isValid(recipient)) {
      return hasAddress(recipient);
    }
    return payload != null && address.isIn(new String(payload, UTF_8));
  }

  private boolean hasAddress(String recipient) {
    return address.spellings().stream()
        .map(StoredAddress::fold)
        .anyMatch(StoredAddress.fold(recipient)::equals);
  }
}
