package id.kabar.orders.values.receipt;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.Cosmetic;
import id.kabar.orders.api.Fields;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** One line of an order, a parcel or a refund. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Item(
    @Schema(example = "Kopi Gayo 250 g") @Cosmetic(max = 250, orElse = "—") String name,
    @Schema(description = "May have decimals, as in 0.75 kg", example = "2")
        @DecimalMin("-1000000")
        @DecimalMax("1000000")
        BigDecimal quantity,
    @Schema(
            description =
                "The price of one unit, in the currency's minor unit; negative for a voucher. An order's item needs this or lineAmount",
            example = "7000000")
        @Min(-Limits.MAX_AMOUNT)
        @Max(Limits.MAX_AMOUNT)
        @Nullable Long unitAmount,
    @Schema(example = "KG-250") @Cosmetic(max = 100) @Nullable String sku,
    @Schema(description = "What the shop charges for the whole line; printed as given")
        @Min(-Limits.MAX_AMOUNT)
        @Max(Limits.MAX_AMOUNT)
        @Nullable Long lineAmount,
    @Schema(description = "The unit of the quantity, such as kg") @Cosmetic(max = 20)
        @Nullable String unit,
    @Schema(description = "Options, such as size and color")
        @Cosmetic(max = 500, form = Cosmetic.Form.LINES)
        @Nullable String description) {

  /** Checks an order's item, whose amounts are part of the total. */
  public void requirePrice(String path, Fields fields) {
    if (quantity == null) {
      fields.reject(path + ".quantity", "is required");
    }
    if (unitAmount == null && lineAmount == null && (quantity == null || quantity.signum() != 0)) {
      fields.reject(path + ".unitAmount", "is required unless the item has a lineAmount");
    } else if (quantity != null && mixesUnits()) {
      fields.reject(
          path + ".unitAmount",
          "times quantity and lineAmount differ by a factor of 100 or 1000; send both in the currency's minor unit, or only lineAmount");
    }
  }

  /** Any other difference may be a discount or a surcharge on the line. */
  private boolean mixesUnits() {
    if (unitAmount == null || lineAmount == null || lineAmount == 0) {
      return false;
    }
    double ratio = quantity.doubleValue() * unitAmount / lineAmount;
    return DoubleStream.of(0.001, 0.01, 100, 1000)
        .anyMatch(factor -> Math.abs(ratio / factor - 1) < 0.02);
  }

  /** Zero for an item without a price. */
  BigInteger amount() {
    if (lineAmount != null || unitAmount == null) {
      return BigInteger.valueOf(requireNonNullElse(lineAmount, 0L));
    }
    return quantity
        .multiply(BigDecimal.valueOf(unitAmount))
        .setScale(0, RoundingMode.HALF_UP)
        .toBigInteger();
  }

  /** Whether the quantity and the price are what the field {@code items} of an event allows. */
  boolean isPlain() {
    return quantity.scale() <= 0 && unitAmount != null && unitAmount >= 0;
  }

  Item with(BigDecimal newQuantity, @Nullable Long newUnitAmount, @Nullable Long newLineAmount) {
    return new Item(name, newQuantity, newUnitAmount, sku, newLineAmount, unit, description);
  }

  @Override
  public String toString() {
    return "(an item)";
  }
}
