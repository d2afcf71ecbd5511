package id.kabar.notification.content.kinds;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Locale;

/** A quantity with decimals, such as 0.75. */
public record Quantity(BigDecimal value) {

  private static final int MAX_DECIMALS = 6;

  public String format(Locale locale) {
    NumberFormat format = NumberFormat.getNumberInstance(locale);
    format.setGroupingUsed(false);
    format.setMaximumFractionDigits(MAX_DECIMALS);
    return format.format(value);
  }
}
