package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.values.receipt.Details;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The shop requested an email of one of its kinds.
 *
 * @param addressee has the email's recipient and language, also if they are not the order's
 * @param otherRecipient whether it has an order, but does not go to that order's customer
 * @param dataExpired whether it had data that is no longer stored, and so cannot be rendered.
 *     Always true for a secret and a message, so that a consumer that does not know them sends
 *     nothing
 * @param secret whether only notification-service may read its data, which no event has
 * @param isPrivate whether only notification-service may read its message
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EmailRequested(
    UUID eventId,
    UUID emailId,
    String kind,
    String key,
    @JsonUnwrapped Addressee addressee,
    Instant occurredAt,
    @JsonUnwrapped EventPosition position,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean otherRecipient,
    @Nullable Details details,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean dataExpired,
    @Nullable Instant expiresAt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean secret,
    @JsonProperty("private") @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isPrivate)
    implements Event {

  public static final String TYPE = "EmailRequested";

  @Override
  public UUID aggregateId() {
    return addressee instanceof OrderSnapshot order ? order.orderId() : emailId;
  }

  @Override
  public Outbox.Event toOutboxEvent(JsonMapper json, boolean personalFields) {
    return Event.super.toOutboxEvent(json, personalFields && !secret);
  }

  /** Without the key, which is the shop's text. */
  @Override
  public String toString() {
    return TYPE + " " + eventId;
  }
}
