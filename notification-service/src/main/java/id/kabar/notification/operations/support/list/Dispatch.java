package id.kabar.notification.operations.support.list;

import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.OrderDirectory.EmailRecipient;
import id.kabar.notification.orderservice.OrderDirectory.FormerAddress;
import id.kabar.notification.orderservice.OrderDirectory.OrderRecipient;
import id.kabar.notification.orderservice.OrderDirectory.Recipients;
import id.kabar.notification.status.OrderAddress;
import id.kabar.notification.status.Situations.Addressee;
import id.kabar.notification.web.MaskedAddress;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What this service has stored about where an email went. The addresses are in order-service.
 *
 * @param copyOf for the shop's copy: the customer's email
 * @param originalId the event whose content it has
 * @param resentTo the masked recipient of a resend, unless it is known to follow its event
 * @param addressedAt when it was sent or last attempted; null if it is still to be sent
 */
record Dispatch(
    UUID eventId,
    @Nullable UUID copyOf,
    UUID originalId,
    boolean resend,
    @Nullable String resentTo,
    @Nullable Instant addressedAt) {

  /** Masked. Null if it was erased, and if order-service cannot confirm that it was not. */
  @Nullable String recipient(
      @Nullable OrderRecipient order, @Nullable EmailRecipient request, Addressee addressee) {
    String address;
    if (request != null && !request.toCustomer()) {
      address = request.recipient();
    } else {
      address = order == null ? null : order.address();
      if (order != null && address != null && addressedAt != null) {
        address = order.addressOf(addressee.recipientHash(), addressedAt);
      }
    }
    if (address == null || Recipient.isErased(resentTo)) {
      return null;
    }
    return resentTo == null || Recipient.of(address) instanceof Recipient.Expired
        ? MaskedAddress.of(address)
        : resentTo;
  }

  OrderAddress addressToFollow(Recipients known, UUID order) {
    return known
        .order(order)
        .filter(_ -> known.email(originalId).map(EmailRecipient::toCustomer).orElse(true))
        .map(
            it ->
                new OrderAddress(
                    it.address(), it.formerAddresses().stream().map(FormerAddress::until).toList()))
        .orElse(OrderAddress.NOT_FOLLOWED);
  }
}
