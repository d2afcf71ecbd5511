package id.kabar.orders.order;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.Arrays;
import java.util.Currency;
import java.util.Locale;
import java.util.Set;

/** Reads the currency of an order: the code of one that people pay in today. */
final class PaymentCurrency {

  // In force, though no country's first currency, by which the JDK tells those in force.
  private static final Set<String> BESIDE_ANOTHER =
      Set.of("BOV", "CHE", "CHW", "CLF", "COU", "MXV", "USN", "UYI", "VED", "XAD");

  private PaymentCurrency() {}

  static String read(String typed) {
    Currency currency = known(TypedText.trimmed(typed).toUpperCase(Locale.ROOT));
    String code = currency.getCurrencyCode();
    if (!BESIDE_ANOTHER.contains(code) && !isInForce(currency)) {
      throw new InvalidValue(
          "must be a currency of today; %s (%s) no longer exists"
              .formatted(code, currency.getDisplayName(Locale.ENGLISH)));
    }
    return code;
  }

  /** Gold, the test code and their like have no minor unit to count in. */
  private static Currency known(String code) {
    try {
      Currency currency = Currency.getInstance(code);
      if (currency.getDefaultFractionDigits() >= 0) {
        return currency;
      }
    } catch (IllegalArgumentException unknown) {
      throw refusal();
    }
    throw refusal();
  }

  private static boolean isInForce(Currency currency) {
    return Arrays.stream(Locale.getISOCountries())
        .map(country -> Currency.getInstance(Locale.of("", country)))
        .anyMatch(currency::equals);
  }

  private static InvalidValue refusal() {
    return new InvalidValue("must be the code of a currency in ISO 4217, such as IDR");
  }
}
