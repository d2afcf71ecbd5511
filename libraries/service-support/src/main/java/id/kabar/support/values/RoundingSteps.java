package id.kabar.support.values;

import java.util.Currency;
import java.util.Set;

/** The steps, in minor units, to which shops round the amounts of a currency. */
public record RoundingSteps(Currency currency) {

  /** Currencies whose shops commonly round prices or totals to whole major units. */
  private static final Set<String> ROUNDED_TO_MAJOR_UNITS =
      Set.of(
          "AFN ALL AMD BDT COP CRC CZK DKK GYD HUF IDR INR IQD IRR KHR KZT LAK LBP LKR MGA MMK MNT MUR NGN NOK PKR RSD RUB SEK SOS SYP TWD TZS UAH UZS YER"
              .split(" ", -1));

  /** A major unit would be more than a tenth of a smaller amount. */
  private static final int MIN_MAJOR_UNITS = 10;

  private static final int FEW_STEPS = 5;

  /**
   * The largest step to which this amount may have been rounded. Many shops keep only two decimals.
   */
  public long of(long amount) {
    long majorUnit = Math.powExact(10L, Math.max(0, currency.getDefaultFractionDigits()));
    return ROUNDED_TO_MAJOR_UNITS.contains(currency.getCurrencyCode())
            && amount % majorUnit == 0
            && Math.abs(amount) >= MIN_MAJOR_UNITS * majorUnit
        ? majorUnit
        : Math.max(1, majorUnit / 100);
  }

  /** The step to which cash payments are rounded, if this total is a multiple of it; else 1. */
  public long ofCash(long total) {
    long step =
        switch (currency.getCurrencyCode()) {
          case "AUD", "BRL", "CAD", "CHF", "EUR", "MYR", "SGD", "USD" -> 5;
          case "CLP", "HKD", "ILS", "KRW", "NZD", "ZAR" -> 10;
          case "THB" -> 25;
          case "DKK" -> 50;
          case "CZK", "NOK", "SEK" -> 100;
          case "HUF" -> 500;
          case "IDR" -> 10_000;
          default -> 1;
        };
    return total % step == 0 ? step : 1;
  }

  /**
   * Whether the difference between a total and its parts may be a charge that the shop left out.
   */
  public boolean isLarge(long difference, long total) {
    return Math.abs(difference) > Math.max(FEW_STEPS * of(total), ofCash(total) / 2);
  }
}
