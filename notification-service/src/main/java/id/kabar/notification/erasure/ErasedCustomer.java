package id.kabar.notification.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.customers.OrderService;
import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.StoredEvent;
import id.kabar.operators.StoredAddress;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The customer to erase.
 *
 * @param orders their orders, whose emails may have been resent to other addresses
 */
record ErasedCustomer(StoredAddress address, Set<UUID> orders) {

  private static final String PLACEHOLDER = "erased";

  /** Returns the payload without personal data; null if it has none of this customer. */
  byte @Nullable [] removeFrom(byte[] payload, @Nullable UUID order) {
    boolean ownOrder = order != null && orders.contains(order);
    StoredEvent event = StoredEvent.of(payload);
    String recipient = event.text("customerEmail");
    if (recipient == null || !Addresses.isValid(recipient)) {
      String text = new String(payload, UTF_8);
      return !text.equals(PLACEHOLDER) && (ownOrder || address.isIn(text))
          ? PLACEHOLDER.getBytes(UTF_8)
          : null;
    }
    if (recipient.equals(OrderService.ERASED) || !(ownOrder || hasAddress(recipient))) {
      return null;
    }
    return JsonMapper.shared()
        .writeValueAsBytes(event.withoutPersonalData().put("customerEmail", OrderService.ERASED));
  }

  private boolean hasAddress(String recipient) {
    return address.spellings().stream()
        .map(StoredAddress::fold)
        .anyMatch(StoredAddress.fold(recipient)::equals);
  }
}
