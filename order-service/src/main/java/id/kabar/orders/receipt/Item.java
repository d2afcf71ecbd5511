package id.kabar.orders.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.PlainText;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** One line of an order. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Item(
    @Schema(example = "Kopi Gayo 250 g", maxLength = 250) @NotNull @PlainText(max = 250)
        String name,
    @Schema(example = "2") @NotNull @Min(1) @Max(1_000_000) Long quantity,
    @Schema(
            description = "The price of one unit, in the currency's minor unit",
            example = "7000000")
        @NotNull
        @Min(0)
        @Max(Receipt.MAX_AMOUNT)
        Long unitAmount,
    @Schema(example = "KG-250", maxLength = 100) @PlainText(max = 100) @Nullable String sku) {

  BigInteger amount() {
    return BigInteger.valueOf(quantity).multiply(BigInteger.valueOf(unitAmount));
  }

  @Override
  public String toString() {
    return "(an item)";
  }
}
