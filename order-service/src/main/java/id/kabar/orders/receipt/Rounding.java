package id.kabar.orders.receipt;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The largest difference between a total and its parts that rounding explains. A shop rounds both
 * the net and the gross amount of a unit or a line, so each may be off by one step, and any other
 * amount by half a step.
 */
final class Rounding {

  /** Currencies whose shops commonly round prices or totals to whole major units. */
  private static final Set<String> ROUNDED_TO_MAJOR_UNITS =
      Set.of(
          "AFN ALL AMD BDT COP CRC CZK DKK GYD HUF IDR INR IQD IRR KHR KZT LAK LBP LKR MGA MMK MNT MUR NGN NOK PKR RSD RUB SEK SOS SYP TWD TZS UAH UZS YER"
              .split(" ", -1));

  /** A major unit would be more than a tenth of a smaller amount. */
  private static final int MIN_MAJOR_UNITS = 10;

  private final long majorUnit;
  private final List<Item> items;

  /** Takes the items as reported, because a reported line amount has no error per unit. */
  Rounding(String currency, List<Item> items) {
    this.items = items;
    int digits = Currency.getInstance(currency).getDefaultFractionDigits();
    this.majorUnit = ROUNDED_TO_MAJOR_UNITS.contains(currency) ? Math.powExact(10L, digits) : 1;
  }

  /** Returns whether rounding the items and the other amounts can cause the difference. */
  boolean explains(BigInteger difference, LongStream otherAmounts) {
    BigDecimal max = BigDecimal.valueOf(otherAmounts.map(this::step).sum()).divide(BigDecimal.TWO);
    for (Item item : items) {
      max = max.add(BigDecimal.valueOf(step(item.amount().longValue())));
      if (item.lineAmount() == null && item.unitAmount() != null) {
        // Limited by the price: otherwise many cheap units would explain any total.
        BigDecimal quarter =
            BigDecimal.valueOf(Math.abs(item.unitAmount())).divide(BigDecimal.valueOf(4));
        max =
            max.add(
                quarter
                    .min(BigDecimal.valueOf(step(item.unitAmount())))
                    .multiply(item.quantity().abs()));
      }
    }
    return new BigDecimal(difference.abs()).compareTo(max) <= 0;
  }

  private long step(long amount) {
    return amount % majorUnit == 0 && Math.abs(amount) >= MIN_MAJOR_UNITS * majorUnit
        ? majorUnit
        : 1;
  }
}
