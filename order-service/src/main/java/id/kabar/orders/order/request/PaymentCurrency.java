package id.kabar.orders.order.request;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import java.util.Arrays;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The ISO 4217 code of a currency that is in use today. */
record PaymentCurrency(@JsonValue String code) {

  /** ISO 4217's code for no currency. */
  static final String UNKNOWN = "XXX";

  // In use, but no country's first currency, which is the only one that the JDK reports.
  private static final Set<String> BESIDE_ANOTHER =
      Set.of("BOV", "CHE", "CHW", "CLF", "COU", "MXV", "USN", "UYI", "VED", "XAD");

  private static final Set<Currency> IN_USE =
      Arrays.stream(Locale.getISOCountries())
          .map(country -> Currency.getInstance(Locale.of("", country)))
          .filter(Objects::nonNull)
          .collect(Collectors.toUnmodifiableSet());

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static PaymentCurrency read(String typed) {
    Currency currency = known(TypedText.trimmed(typed).toUpperCase(Locale.ROOT));
    String code = currency.getCurrencyCode();
    if (!BESIDE_ANOTHER.contains(code) && !IN_USE.contains(currency)) {
      throw new InvalidValue(
          "must be a current currency; %s (%s) no longer exists"
              .formatted(code, currency.getDisplayName(Locale.ENGLISH)));
    }
    return new PaymentCurrency(code);
  }

  /** Gold, the test code and their like have no minor unit to count in. */
  private static Currency known(String code) {
    try {
      Currency currency = Currency.getInstance(code);
      if (currency.getDefaultFractionDigits() >= 0) {
        return currency;
      }
    } catch (IllegalArgumentException unknown) {
      throw unknownCode();
    }
    throw unknownCode();
  }

  private static InvalidValue unknownCode() {
    return new InvalidValue("must be the code of a currency in ISO 4217, such as IDR");
  }
}
