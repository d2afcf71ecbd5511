package id.kabar.orders.order.web;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.values.receipt.Details;
import id.kabar.orders.values.receipt.Item;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A shipment as the API returns it, with the id and time of its latest event. */
record ShipmentView(
    UUID orderId,
    UUID eventId,
    String reference,
    @Nullable String carrier,
    @Nullable String trackingNumber,
    @Nullable String trackingUrl,
    Instant createdAt,
    Instant shippedAt,
    @Nullable List<Item> items,
    @Nullable JsonNode data,
    @Schema(description = "The fields of the request that were repaired or dropped; absent if none")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable List<InvalidField> warnings) {

  static ShipmentView of(ParcelEvent event, @Nullable List<InvalidField> warnings) {
    Parcel parcel = event.parcel();
    Details details = requireNonNullElse(parcel.details(), Details.NONE);
    return new ShipmentView(
        event.order().orderId(),
        event.eventId(),
        parcel.reference(),
        parcel.carrier(),
        parcel.trackingNumber(),
        parcel.trackingUrl(),
        event.occurredAt(),
        requireNonNullElse(parcel.shippedAt(), event.occurredAt()),
        details.items(),
        details.data(),
        warnings);
  }
}
