package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.CrossChecked;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.customer.CustomerLocale;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.receipt.Item;
import id.kabar.orders.receipt.Receipt;
import id.kabar.orders.receipt.TemplateData;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of {@code POST /orders} and {@code POST /payments}. */
record PlaceOrder(
    @Schema(type = "string", example = "ani@example.com", maxLength = 254) @NotNull
        EmailAddress customerEmail,
    @Schema(
            description = "In the currency's minor unit: Rp 150.000 is 15000000",
            example = "15000000")
        @NotNull
        @Min(1)
        @Max(Receipt.MAX_AMOUNT)
        Long totalAmount,
    @Schema(type = "string", description = "ISO 4217; IDR if omitted", example = "IDR")
        @Nullable PaymentCurrency currency,
    @Schema(
            type = "string",
            description = "The language of the emails (BCP 47); ignored if not recognized",
            example = "id")
        @Nullable CustomerLocale customerLocale,
    @Schema(type = "string", example = "Ani Wijaya", maxLength = CustomerName.MAX_LENGTH)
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
    @Schema(description = "Free-form JSON for templates, at most 32 KB and 10 levels") @TemplateData
        @Nullable JsonNode data)
    implements CrossChecked {

  private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[\u201c-\u201f]");

  String currencyCode() {
    return currency == null ? "IDR" : currency.code();
  }

  Receipt receipt() {
    return parts().addingUpTo(totalAmount);
  }

  private Receipt parts() {
    return new Receipt(items, shippingAmount, taxAmount, taxIncluded, discountAmount, data);
  }

  @Override
  public void crossCheck(Fields fields) {
    if (fields.areValid("customerEmail")) {
      checkNewAddress(fields);
    }
    if (fields.areValid("totalAmount", "taxAmount")
        && !Boolean.FALSE.equals(taxIncluded)
        && taxAmount != null
        && taxAmount > totalAmount + requireNonNullElse(discountAmount, 0L)) {
      fields.reject("taxAmount", "must not exceed totalAmount before the discount");
    }
    if (fields.areValid(
        "totalAmount", "items", "shippingAmount", "taxAmount", "taxIncluded", "discountAmount")) {
      fields.read("totalAmount", totalAmount, parts()::addingUpTo);
    }
    if (fields.areValid("items", "data") && parts().bytes() > Receipt.MAX_BYTES) {
      fields.reject(
          "items",
          "and data have %s bytes as JSON; the limit is %s"
              .formatted(parts().bytes(), Receipt.MAX_BYTES));
    }
  }

  /** Search and erasure accept these addresses, because stored orders may have them. */
  private void checkNewAddress(Fields fields) {
    if (TYPOGRAPHIC_QUOTE.matcher(customerEmail.value()).find()) {
      fields.reject(
          "customerEmail", "must not contain quotes; use a plain address such as ani@example.com");
    }
    if (customerEmail.value().toLowerCase(Locale.ROOT).endsWith("@kabar.invalid")) {
      fields.reject(
          "customerEmail",
          "must be the customer's address; kabar.invalid is reserved for placeholders");
    }
  }

  @Override
  public String toString() {
    return "PlaceOrder[orderNumber=" + orderNumber + "]";
  }
}
