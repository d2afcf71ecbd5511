package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.EventIds;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The values that derive an order's event ids, together with its first address. */
public record OrderIdentity(
    UUID id, @Nullable String orderNumber, long totalAmount, String currency) {

  /** In the order of {@link ErasedAddress#eventIds()}, which is stored. */
  private static final List<String> EVENTS = List.of("confirmation", "payment", "cancellation");

  /**
   * An order that a failover lost is created again with a new id, but with the same number.
   * Customer and amount are included, so that a lost number that the shop reuses is not dropped.
   */
  UUID eventId(UUID namespace, String event, EmailAddress first) {
    if (orderNumber == null) {
      return EventIds.ofOrder(id, event);
    }
    return ErasedAddress.parse(first.value())
        .map(erased -> erased.eventIds().get(EVENTS.indexOf(event)))
        .orElseGet(
            () ->
                EventIds.named(
                    namespace,
                    event,
                    orderNumber,
                    first.mailbox(),
                    Long.toString(totalAmount),
                    currency));
  }

  /** Every other event's id derives from that of the confirmation, or else of the payment. */
  UUID followUpId(@Nullable UUID confirmation, @Nullable UUID payment, String... names) {
    return EventIds.named(requireNonNullElse(confirmation, requireNonNullElse(payment, id)), names);
  }

  /** What this order keeps of an address that it must no longer store. A digest stays as it is. */
  public ErasedAddress erase(EmailAddress address, UUID namespace) {
    return ErasedAddress.parse(address.value())
        .orElseGet(
            () ->
                ErasedAddress.of(
                    address,
                    salt(),
                    EVENTS.stream().map(event -> eventId(namespace, event, address)).toList()));
  }

  String salt() {
    return orderNumber == null ? id.toString() : orderNumber;
  }
}
