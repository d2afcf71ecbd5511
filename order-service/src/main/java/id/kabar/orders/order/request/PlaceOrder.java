package id.kabar.orders.order.request;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.orders.api.Cosmetic;
import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.FolderName;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.order.NewOrder;
import id.kabar.orders.order.Payment;
import id.kabar.orders.values.customer.CustomerLocale;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Adjustment;
import id.kabar.orders.values.receipt.Item;
import id.kabar.orders.values.receipt.Receipt;
import id.kabar.support.values.TypedLinks;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of {@code POST /orders} and {@code POST /payments}. */
public record PlaceOrder(
    @Schema(type = "string", example = "ani@example.com", maxLength = 254) @NotNull
        EmailAddress customerEmail,
    @Schema(
            description = "In the currency's minor unit: Rp 150.000 is 15000000",
            example = "15000000")
        @NotNull
        @Min(0)
        @Max(Receipt.MAX_AMOUNT)
        Long totalAmount,
    @Schema(
            type = "string",
            description = "ISO 4217; orders.default-currency if omitted",
            example = "IDR")
        @Nullable PaymentCurrency currency,
    @Schema(
            type = "string",
            description = "The language of the emails (BCP 47); ignored if not recognized",
            example = "id")
        @Cosmetic
        @Nullable CustomerLocale customerLocale,
    @Schema(type = "string", example = "Ani Wijaya") @Cosmetic(max = CustomerName.MAX_LENGTH)
        @Nullable CustomerName customerName,
    @Schema(
            description = "The shop's own number; unique and case-sensitive",
            example = "INV/2026/0042",
            maxLength = 100)
        @PlainText(max = 100)
        @Nullable String orderNumber,
    @Size(max = Receipt.MAX_ITEMS) @Nullable List<@Valid Item> items,
    @Schema(example = "1500000") @Min(0) @Max(Receipt.MAX_AMOUNT) @Nullable Long shippingAmount,
    @Schema(example = "1337800") @Min(0) @Max(Receipt.MAX_AMOUNT) @Nullable Long taxAmount,
    @Schema(
            description = "Whether the prices include taxAmount; inferred from the sum if omitted",
            example = "true")
        @Nullable Boolean taxIncluded,
    @Schema(example = "500000") @Min(0) @Max(Receipt.MAX_AMOUNT) @Nullable Long discountAmount,
    @Size(max = Receipt.MAX_ADJUSTMENTS) @Nullable List<@Valid Adjustment> adjustments,
    @Schema(description = "Free-form JSON for templates, at most 32 KiB and 10 levels") @Cosmetic
        @Nullable JsonNode data,
    @Schema(
            description =
                "For POST /orders: sends an order confirmation, and allows shipments before the payment")
        @Nullable Boolean payLater,
    @Schema(description = "For POST /payments: when the customer paid; now if omitted")
        @Nullable Instant paidAt,
    @Schema(
            description =
                "False records the payment, or the order with payLater, without its email")
        @JsonProperty("notify")
        @Nullable Boolean notifies,
    @Schema(description = PlaceOrder.REVISION) @Nullable Long revision,
    @Schema(description = "With payLater: when the customer ordered; now if omitted")
        @Nullable Instant orderedAt,
    @Schema(
            type = "string",
            description =
                "The folder in brands/ that gives the order's emails their sender; the default brand if omitted",
            maxLength = 64)
        @Nullable FolderName brand,
    @Nullable NewAttachments attachments)
    implements CrossChecked {

  public static final String SAME_BRAND = "Must be the order's brand, if it has one";

  public static final String REVISION =
      "A number that never falls, such as the order's modification time. It lets the order change, and identifies outdated reports";

  public NewOrder toNewOrder() {
    return new NewOrder(
        orderNumber,
        customerEmail,
        customerName,
        customerLocale,
        totalAmount,
        requireNonNull(currency).code(),
        receipt(new Fields()),
        revision,
        FolderName.textOf(brand));
  }

  boolean isPaidLater() {
    return Boolean.TRUE.equals(payLater);
  }

  Payment payment(Origin origin) {
    return new Payment(origin.timeOf(paidAt), isSilent(), revision);
  }

  boolean isSilent() {
    return Boolean.FALSE.equals(notifies);
  }

  private Receipt receipt(Fields fields) {
    return new Receipt(
            items, shippingAmount, taxAmount, taxIncluded, discountAmount, adjustments, null, data)
        .addingUpTo(
            totalAmount, currency == null ? PaymentCurrency.UNKNOWN : currency.code(), fields);
  }

  @Override
  public void crossCheck(Fields fields) {
    fields.read("customerEmail", customerEmail, EmailAddress::asRecipient);
    if (customerName != null && TypedLinks.occurIn(customerName.value())) {
      fields.warn("customerName", "contains a link, so emails leave the name out");
    }
    if (revision != null && orderNumber == null) {
      fields.reject("orderNumber", "is required with a revision");
    }
    for (int i = 0; items != null && i < items.size(); i++) {
      items.get(i).requirePrice("items[" + i + "]", fields);
    }
    if (fields.areValid(
        "totalAmount",
        "items",
        "shippingAmount",
        "taxAmount",
        "taxIncluded",
        "discountAmount",
        "adjustments")) {
      receipt(fields);
    }
  }

  /** Rejects the fields of a payment, which placing an order would silently lose. */
  void requireNoPayment() {
    Fields fields = new Fields();
    if (paidAt != null) {
      fields.reject("paidAt", "belongs to the payment; send it to POST /payments");
    }
    if (isSilent() && !isPaidLater()) {
      fields.reject("notify", "has no effect without payLater; send it with the payment");
    }
    if (attachments != null && !isPaidLater()) {
      fields.reject(
          "attachments", "have no email to go with; set payLater, or send them with the payment");
    }
    fields.requireValid();
  }

  @Override
  public String toString() {
    return "PlaceOrder[orderNumber=" + orderNumber + "]";
  }
}
