package id.kabar.notification.content;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.util.ConcurrentLruCache;

/** An amount in the minor unit of its currency, as defined by ISO 4217. */
public record Money(long minorUnits, Currency currency) {

  /** Public only for the subpackages; it is not part of the API for plugins. */
  public static final Currency RUPIAH = Currency.getInstance("IDR");

  /** Java omits the space that belongs between a currency's letters and a number. */
  private static final Pattern LETTER_AT_DIGIT = Pattern.compile("(?<=\\p{L})(?=\\d)");

  /** Creating a format takes longer than cloning and using it. */
  private static final ConcurrentLruCache<Locale, NumberFormat> FORMATS =
      new ConcurrentLruCache<>(100, NumberFormat::getCurrencyInstance);

  /**
   * Returns, for example, {@code Rp 150.000}, {@code ¥700} or {@code 12.500,00 €}. Prices in rupiah
   * have decimals only if these are not zero.
   */
  public String format(Locale locale) {
    int digits = Math.max(0, currency.getDefaultFractionDigits());
    BigDecimal amount = BigDecimal.valueOf(minorUnits, digits);
    boolean whole = currency.equals(RUPIAH) && amount.stripTrailingZeros().scale() <= 0;
    var format = (NumberFormat) FORMATS.get(locale).clone();
    format.setCurrency(currency);
    format.setMinimumFractionDigits(whole ? 0 : digits);
    format.setMaximumFractionDigits(whole ? 0 : digits);
    // Some mail clients show the typographic characters too wide or not at all.
    String text =
        format.format(amount).replace('\u00a0', ' ').replace('\u202f', ' ').replace('\uffe5', '¥');
    return LETTER_AT_DIGIT.matcher(text).replaceAll(" ");
  }
}
