package id.kabar.notification.operations.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tools.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.support.addresses.StoredAddress;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The customer to erase.
 *
 * @param orders the ids of their orders and requested emails, which may have been resent to other
 *     addresses
 * @param kept the ids of the orders, emails and events that only formerly had the address
 */
record ErasedCustomer(StoredAddress address, Set<UUID> orders, Set<UUID> kept) {

  /**
   * Returns whether the event is of one of their orders or requested emails, or has their address.
   */
  boolean isIn(byte @Nullable [] payload, @Nullable UUID order) {
    StoredEvent event = StoredEvent.of(payload);
    if (isTheirs(event, order)) {
      return true;
    }
    String recipient = event.text("customerEmail");
    if (recipient != null && Addresses.isValid(recipient)) {
      return hasAddress(recipient)
          || (isKept(event, order) && address.isIn(event.json().toString()));
    }
    return payload != null && address.isIn(new String(payload, UTF_8));
  }

  /** Whether the email loses only the address. One that was redirected to it is erased. */
  boolean isKept(StoredEvent event, @Nullable UUID order) {
    boolean redirectedToThem =
        event.lineage().isResend()
            && event.hasOtherRecipient()
            && hasAddress(event.text("customerEmail"));
    Stream<UUID> events =
        Stream.concat(Stream.ofNullable(event.uuid("eventId")), event.lineage().sources().stream());
    return !isTheirs(event, order)
        && !redirectedToThem
        && Stream.concat(Stream.ofNullable(order), events).anyMatch(kept::contains);
  }

  /** Returns the payload of a kept email, whose recipient is then requested from order-service. */
  byte[] removeFrom(byte[] payload) {
    String text = new String(payload, UTF_8);
    if (hasAddress(StoredEvent.of(payload).text("customerEmail"))) {
      JsonNode event = JsonMapper.shared().reader(USE_BIG_DECIMAL_FOR_FLOATS).readTree(payload);
      text = ((ObjectNode) event).put("customerEmail", Recipient.WITHHELD).toString();
    }
    return address.eraseFromNames(text).replaceAll(address.pattern(), "erased").getBytes(UTF_8);
  }

  /** Whether the event is of one of their orders or requested emails. */
  boolean isTheirs(StoredEvent event, @Nullable UUID order) {
    return Stream.of(order, event.uuid("emailId"))
        .anyMatch(id -> id != null && orders.contains(id));
  }

  private boolean hasAddress(@Nullable String recipient) {
    return recipient != null
        && address.spellings().stream()
            .map(StoredAddress::fold)
            .anyMatch(StoredAddress.fold(recipient)::equals);
  }
}
