package id.kabar.orders.order;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonCreator;
import id.kabar.orders.api.DocumentFields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.customer.CustomerLocale;
import id.kabar.orders.customer.CustomerName;
import id.kabar.orders.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a client asks for when it places an order. Read by hand, so that one answer names every
 * field at fault, those of a wrong type or an unknown name included.
 */
record PlaceOrder(
    @Schema(type = "string", example = "ani@example.com", maxLength = 254)
        EmailAddress customerEmail,
    @Schema(
            description = "In the currency's minor unit",
            example = "15000000",
            minimum = "1",
            maximum = "9007199254740991")
        long totalAmount,
    @Schema(
            description = "ISO 4217",
            example = "IDR",
            defaultValue = "IDR",
            requiredMode = Schema.RequiredMode.NOT_REQUIRED)
        String currency,
    @Schema(
            description = "The language to write to the customer in, BCP 47",
            example = "id",
            maxLength = CustomerLocale.MAX_LENGTH,
            requiredMode = Schema.RequiredMode.NOT_REQUIRED)
        @Nullable String customerLocale,
    @Schema(
            type = "string",
            description = "What the customer is called",
            example = "Ani Wijaya",
            maxLength = CustomerName.MAX_LENGTH,
            requiredMode = Schema.RequiredMode.NOT_REQUIRED)
        @Nullable CustomerName customerName) {

  /** Beyond this, readers that keep numbers as doubles would see another amount. */
  static final long MAX_AMOUNT = (1L << 53) - 1;

  private static final Pattern TYPED_QUOTE = Pattern.compile("[\u201c-\u201f]");
  private static final String DEFAULT_CURRENCY = "IDR";
  private static final String NOT_AN_AMOUNT =
      "must be a whole number without quotes, in the currency's minor unit";

  // Thousands of digits after the point would take long to tell from none.
  private static final int MAX_SCALE = 100;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static PlaceOrder from(JsonNode document) {
    DocumentFields fields = new DocumentFields(document);
    EmailAddress email =
        fields.require("customerEmail", value -> customer(DocumentFields.text(value)));
    Long amount = fields.require("totalAmount", PlaceOrder::amount);
    String currency = fields.readText("currency", PaymentCurrency::read);
    String locale = fields.readText("customerLocale", CustomerLocale::read);
    CustomerName name = fields.readText("customerName", CustomerName::read);
    fields.refuseFaults();
    return new PlaceOrder(
        requireNonNull(email),
        requireNonNull(amount),
        requireNonNullElse(currency, DEFAULT_CURRENCY),
        locale,
        name);
  }

  private static EmailAddress customer(String typed) {
    EmailAddress address = EmailAddress.read(typed);
    if (TYPED_QUOTE.matcher(typed).find()) { // older orders may have them
      throw new InvalidValue("must be without quotes, such as ani@example.com");
    }
    if (address.value().toLowerCase(Locale.ROOT).endsWith("@kabar.invalid")) {
      throw new InvalidValue("must be the customer's own: this one stands for erased ones");
    }
    return address;
  }

  /** However the number is written: 150000, 150000.0 and 1.5e5 are one amount. */
  private static Long amount(JsonNode amount) {
    if (!amount.isNumber()) {
      throw new InvalidValue(NOT_AN_AMOUNT);
    }
    BigDecimal value = amount.decimalValue();
    if (value.signum() <= 0 || value.compareTo(BigDecimal.valueOf(MAX_AMOUNT)) > 0) {
      throw new InvalidValue("must be between 1 and " + MAX_AMOUNT);
    }
    if (value.scale() > MAX_SCALE) {
      throw new InvalidValue(NOT_AN_AMOUNT);
    }
    try {
      return value.longValueExact();
    } catch (ArithmeticException fraction) {
      throw new InvalidValue(NOT_AN_AMOUNT);
    }
  }
}
