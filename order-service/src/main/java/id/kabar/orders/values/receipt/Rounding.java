package id.kabar.orders.values.receipt;

import id.kabar.support.values.RoundingSteps;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Currency;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The largest difference between a total and its parts that rounding explains. A shop rounds both
 * the net and the gross amount of a unit or a line, so each may be off by one step, and any other
 * amount by half a step. The total may instead be rounded for a payment in cash, which some shops
 * always do in one direction.
 */
final class Rounding {

  private final RoundingSteps steps;
  private final List<Item> items;

  /** Takes the items as reported, because a reported line amount has no error per unit. */
  Rounding(String currency, List<Item> items) {
    this.items = items;
    this.steps = new RoundingSteps(Currency.getInstance(currency));
  }

  /** Returns whether rounding the items, the total and the charges can cause the difference. */
  boolean explains(BigInteger difference, long total, LongStream charges) {
    long belowCashStep = steps.ofCash(total) - 1;
    long halves = Math.max(steps.of(total), 2 * belowCashStep) + charges.map(steps::of).sum();
    BigDecimal max = BigDecimal.valueOf(halves).divide(BigDecimal.TWO);
    for (Item item : items) {
      max = max.add(BigDecimal.valueOf(steps.of(item.amount().longValue())));
      if (item.lineAmount() == null && item.unitAmount() != null) {
        // Limited by the price: otherwise many cheap units would explain any total.
        BigDecimal quarter =
            BigDecimal.valueOf(Math.abs(item.unitAmount())).divide(BigDecimal.valueOf(4));
        max =
            max.add(
                quarter
                    .min(BigDecimal.valueOf(steps.of(item.unitAmount())))
                    .multiply(item.quantity().abs()));
      }
    }
    return new BigDecimal(difference.abs()).compareTo(max) <= 0;
  }

  boolean isLarge(long difference, long total) {
    return steps.isLarge(difference, total);
  }
}
