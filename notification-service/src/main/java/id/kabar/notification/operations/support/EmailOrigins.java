package id.kabar.notification.operations.support;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.web.MaskedAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tells the emails of one history apart by what their events hold. A resend and the shop's copy
 * have the origin of the email that they repeat.
 *
 * @param attachments the request attachments, by event id
 * @param full whether to show addresses unmasked, and the names of files
 */
record EmailOrigins(
    List<OrderEvent> events,
    OrderRecords records,
    Map<UUID, List<AttachmentSummary>> attachments,
    OrderDirectory.Recipients messages,
    EmailKinds kinds,
    boolean full) {

  /** The components are those of {@link EmailStatus}. */
  record Origin(
      String kind,
      @Nullable String key,
      @Nullable String otherRecipient,
      List<AttachmentSummary> attachments) {}

  /** Without its event, only the kind of an email is known, from the type that is stored. */
  Origin of(UUID email, String type) {
    String stored = records.email(email).map(StoredEmail::type).orElse(type);
    return records
        .eventOf(email, events)
        .map(this::of)
        .orElseGet(() -> new Origin(kinds.nameOf(stored), null, null, List.of()));
  }

  Origin of(OrderEvent event) {
    return new Origin(
        kinds.nameOf(EventTypes.qualifiedType(event.type(), event.kind())),
        event.key(),
        event.hasOtherRecipient() ? shown(event.recipient()) : null,
        event.eventId() == null
            ? List.of()
            : attachments.getOrDefault(event.eventId(), List.of()).stream()
                .map(file -> full ? file : file.withoutName())
                .toList());
  }

  Optional<OrderDirectory.EmailRecipient> messageOf(@Nullable OrderEvent event) {
    return Optional.ofNullable(event).map(OrderEvent::eventId).flatMap(messages::email);
  }

  /** A typed reason may name the customer, so it is shown only as long as the email's data. */
  @Nullable String shownReason(@Nullable UUID email, @Nullable String reason) {
    return email == null
            || records.eventOf(email, events).map(OrderEvent::hasPersonalData).orElse(true)
        ? reason
        : null;
  }

  String shown(String address) {
    return full && !(Recipient.of(address) instanceof Recipient.Expired)
        ? address
        : MaskedAddress.of(address);
  }
}
