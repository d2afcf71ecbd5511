package id.kabar.orders.order.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.orders.event.Addressee;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.Event;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.event.Parcel;
import id.kabar.orders.event.ParcelEvent;
import id.kabar.orders.order.correction.AddressState;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Adjustment;
import id.kabar.orders.values.receipt.Details;
import id.kabar.orders.values.receipt.Item;
import id.kabar.orders.values.receipt.Receipt;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The personal fields of an event. The address is in the form that mail servers accept. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Schema(name = "Customer")
public record Customer(
    @Schema(type = "string", example = "ani@example.com") EmailAddress customerEmail,
    @Schema(type = "string", example = "Ani Wijaya") @JsonInclude
        @Nullable CustomerName customerName,
    @Nullable List<Item> items,
    @Nullable JsonNode data,
    @Nullable String reason,
    @Nullable String carrier,
    @Nullable String trackingNumber,
    @Nullable String trackingUrl,
    @Nullable List<Adjustment> adjustments,
    @Nullable Details details,
    @Schema(description = "True if the data of a requested email is no longer stored")
        @Nullable Boolean dataExpired,
    @Schema(description = "Reveals a failed or lost correction of the order's address")
        @Nullable AddressState addressState,
    @JsonUnwrapped @Nullable Amounts amounts) {

  /** They replace those of an event from before a revision, so that they match the items. */
  record Amounts(
      @Nullable Long totalAmount,
      @Nullable Long shippingAmount,
      @Nullable Long taxAmount,
      @Nullable Boolean taxIncluded,
      @Nullable Long discountAmount,
      @Nullable Long roundingAmount) {

    static Amounts of(OrderSnapshot order) {
      Receipt parts = order.receipt();
      return new Amounts(
          order.totalAmount(),
          parts.shippingAmount(),
          parts.taxAmount(),
          parts.taxIncluded(),
          parts.discountAmount(),
          parts.roundingAmount());
    }
  }

  public static Customer of(Event event) {
    return of(event.addressee(), event, null, false);
  }

  /**
   * Takes the fields from an event, or else from its order.
   *
   * @param revisable whether the event may have another total than the order. If a restore has lost
   *     such an event, its items are unknown.
   */
  static Customer of(
      Addressee addressee, @Nullable Event event, @Nullable AddressState state, boolean revisable) {
    OrderSnapshot order = addressee instanceof OrderSnapshot it ? it : null;
    Receipt receipt = order == null ? Receipt.EMPTY : order.receipt();
    if (revisable && event == null) {
      receipt = receipt.onlyData();
    }
    Parcel parcel = event instanceof ParcelEvent it ? it.parcel() : null;
    OrderRefunded refund = event instanceof OrderRefunded it ? it : null;
    return new Customer(
        addressee.customerEmail(),
        order == null ? null : order.customerName(),
        receipt.items(),
        receipt.data(),
        refund == null ? null : refund.reason(),
        parcel == null ? null : parcel.carrier(),
        parcel == null ? null : parcel.trackingNumber(),
        parcel == null ? null : parcel.trackingUrl(),
        receipt.adjustments(),
        switch (event) {
          case ParcelEvent it -> it.parcel().details();
          case OrderRefunded it -> it.details();
          case EmailRequested it -> it.details();
          case null, default -> null;
        },
        (event instanceof EmailRequested email && email.dataExpired()) ? true : null,
        state,
        revisable && event != null && order != null ? Amounts.of(order) : null);
  }
}
