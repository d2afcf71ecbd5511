package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.Visibility;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An event of an order or of a standalone email, as order-service rebuilds it.
 *
 * @param eventId null for a payment that 0.1.0 recorded
 * @param type the CloudEvents type
 * @param state WAITING, PUBLISHED or DISCARDED
 * @param waitsFor why it is not published yet
 * @param until when publishing is retried
 * @param data the event with its recipient; only {@link OrderService#complete} has its items and
 *     data
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record OrderEvent(
    @Nullable UUID eventId,
    String type,
    Instant occurredAt,
    String state,
    @Nullable String waitsFor,
    @Nullable Instant until,
    ObjectNode data) {

  /** The shop's own time, unless it reported none or its clock is ahead. */
  public Instant happenedAt() {
    Instant reported = stored().reportedAt(type);
    return reported != null && reported.isBefore(occurredAt) ? reported : occurredAt;
  }

  public StoredEvent stored() {
    return new StoredEvent(data);
  }

  public String recipient() {
    return data.path("customerEmail").asString();
  }

  /** Whether its email goes to another mailbox than that of the order's customer. */
  public boolean hasOtherRecipient() {
    return stored().hasOtherRecipient();
  }

  /** Whether its email goes to the address of an order's customer. */
  public boolean isForCustomer() {
    return !hasOtherRecipient() && (emailId() == null || data.hasNonNull("orderId"));
  }

  /** Null unless it is a requested email, like {@link #kind} and {@link #key}. */
  public @Nullable UUID emailId() {
    return stored().uuid("emailId");
  }

  public @Nullable String kind() {
    return emailId() == null ? null : stored().text("kind");
  }

  public @Nullable String key() {
    return emailId() == null ? null : stored().text("key");
  }

  public boolean isDataExpired() {
    return stored().content().expired();
  }

  /** When the personal data of its recipient expired; null if it has not. */
  public @Nullable Instant dataExpiredAt() {
    return stored().time("dataExpiredAt");
  }

  /** False once the personal data of its recipient was erased or has expired. */
  public boolean hasPersonalData() {
    return dataExpiredAt() == null && !Recipient.isErased(recipient());
  }

  public int attachmentCount() {
    return stored().attachmentCount();
  }

  public boolean isSecret() {
    return stored().visibility() == Visibility.SECRET;
  }

  /** Null unless it is a requested email that expires. */
  public @Nullable Instant expiresAt() {
    return emailId() == null ? null : stored().time("expiresAt");
  }
}
