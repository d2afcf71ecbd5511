package id.kabar.orders.values.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.Cosmetic;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/** A named amount between the items and the total: a fee, a gift card, or the tax of one rate. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Adjustment(
    @Schema(example = "Gift card") @Cosmetic(max = 100, orElse = "—") String label,
    @Schema(
            description = "In the currency's minor unit; negative if it lowers the total",
            example = "-500000")
        @NotNull
        @Min(-Limits.MAX_AMOUNT)
        @Max(Limits.MAX_AMOUNT)
        Long amount,
    @Schema(description = "Whether the prices already include it, so that it is only shown")
        @Nullable Boolean included) {

  long added() {
    return Boolean.TRUE.equals(included) ? 0 : amount;
  }

  @Override
  public String toString() {
    return "(an adjustment)";
  }
}
