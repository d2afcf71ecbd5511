package id.kabar.notification.content.variables;

import id.kabar.notification.content.Money;
import id.kabar.notification.content.kinds.Quantity;
import id.kabar.notification.content.templates.FormatTags;
import id.kabar.notification.content.templates.FormatTags.Format;
import id.kabar.support.values.Times;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.time.temporal.Temporal;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats amounts, numbers and times for one recipient.
 *
 * @param dates the locale of dates, and of amounts if the recipient has a locale
 * @param amountsOtherwise the locale of amounts if the recipient has none
 */
public record ValueFormats(Locale dates, @Nullable Locale amountsOtherwise, ZoneId zone)
    implements FormatTags.Formatter {

  private static final Locale INDONESIAN = Locale.of("id", "ID");

  private static final DateTimeFormatter DATE = DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG);
  private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern("zzz", Locale.ROOT);

  /** These languages have a 24-hour clock with a colon in every region. */
  private static final Set<String> FIXED_CLOCK = Set.of("en", "id");

  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,18}(\\.\\d{1,18})?");

  /** A value that a template can show as it is, or in another format. */
  private record Formatted(Object value, String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  /** A currency's code, which is shown only if the recipient cannot tell it from the symbol. */
  record CodeIfAmbiguous(Currency currency, @Nullable Locale ofRecipient) {
    String in(Locale locale) {
      String region = (ofRecipient == null ? locale : ofRecipient).getCountry();
      return (region.isEmpty() || !region.equals(locale.getCountry()))
              && currency.getSymbol(locale).matches("\\$|kr\\.?")
          ? currency.getCurrencyCode()
          : "";
    }
  }

  /** A JSON number with a fraction or an exponent. Unlike such a string, it may be an amount. */
  record Decimal(String text) {

    /** A DECIMAL column yields 49.00 for major units; a floating-point number has one zero. */
    boolean isLikePrice() {
      return text.matches(".*[1-9].*\\.00+");
    }

    /** Drops the noise of binary arithmetic, as in 19.99 * 100 = 1998.9999999999998. */
    String plain() {
      BigDecimal number = new BigDecimal(text, new MathContext(15)).stripTrailingZeros();
      return number.scale() < -18 || number.scale() > 18 ? text : number.toPlainString();
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /** A field does not have the form that its format requires. The message omits the value. */
  public static final class NotFormattable extends RuntimeException {
    NotFormattable(String field, String problem) {
      super(field + " " + problem);
    }
  }

  /** Formats the amounts, quantities, times and countries in a variable. */
  public Object format(Object value, @Nullable Currency ofOrder) {
    return switch (value) {
      case Money money -> new Formatted(money, money.format(amounts(money.currency())));
      case CodeIfAmbiguous code -> code.in(amounts(code.currency()));
      case Quantity quantity -> new Formatted(quantity, quantity.format(amounts(ofOrder)));
      case Instant time -> new Formatted(time, withZone(Format.DATETIME, time.atZone(zone)));
      case PostalAddress.Country country -> country.nameIn(dates);
      case List<?> list -> list.stream().map(each -> format(each, ofOrder)).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> formatted = new LinkedHashMap<>();
        map.forEach((name, each) -> formatted.put(name, format(each, ofOrder)));
        yield formatted;
      }
      default -> value;
    };
  }

  @Override
  public String format(Format format, String field, Object value, String currency) {
    if (value instanceof Formatted(Object raw, String text)
        && ((raw instanceof Money && format == Format.MONEY)
            || (raw instanceof Quantity && format == Format.NUMBER))) {
      return text;
    }
    String text = (value instanceof Formatted(Object raw, _) ? raw : value).toString().strip();
    if (text.isEmpty()) {
      throw new NotFormattable(
          field, "is missing; if it is optional, put it inside {{#" + field + "}}");
    }
    if (value instanceof Decimal number
        && (format == Format.MONEY ? !number.isLikePrice() : !DECIMAL.matcher(text).matches())) {
      text = number.plain();
    }
    return switch (format) {
      case MONEY -> money(field, text, currency);
      case NUMBER -> number(field, text);
      case DATE, TIME, DATETIME -> time(format, field, text);
    };
  }

  private Locale amounts(@Nullable Currency currency) {
    if (amountsOtherwise == null) {
      return dates;
    }
    return Money.RUPIAH.equals(currency) ? INDONESIAN : amountsOtherwise;
  }

  private String money(String field, String text, String code) {
    if (!INTEGER.matcher(text).matches()) {
      throw new NotFormattable(field, "is not an integer in minor units, such as 1250 for 12.50");
    }
    if (code.isEmpty()) {
      throw new NotFormattable(field, "has no currency; add currency to data, such as \"EUR\"");
    }
    Currency currency;
    try {
      currency = Currency.getInstance(code.strip().toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new NotFormattable(field, "has a currency that is not an ISO 4217 code, such as EUR");
    }
    return new Money(Long.parseLong(text), currency).format(amounts(currency));
  }

  private String number(String field, String text) {
    if (!DECIMAL.matcher(text).matches()) {
      throw new NotFormattable(field, "is not a number, such as 1250.5");
    }
    return new Quantity(new BigDecimal(text)).format(amounts(null));
  }

  private String time(Format format, String field, String text) {
    Temporal time = parse(text);
    if (time instanceof ZonedDateTime && format != Format.DATE) {
      return withZone(format, time);
    }
    if (time == null || (time instanceof LocalTime) != (format == Format.TIME)) {
      throw new NotFormattable(
          field,
          format == Format.TIME
              ? "is not a time in ISO 8601, such as 17:00 or 2026-12-07T10:00:00Z"
              : "is not a date in ISO 8601, such as 2026-12-07 or 2026-12-07T10:00:00Z");
    }
    return format == Format.TIME ? clock(format, time) : DATE.withLocale(dates).format(time);
  }

  private String withZone(Format format, Temporal time) {
    return clock(format, time) + " " + ZONE.withLocale(dates).format(time);
  }

  /** Returns the time of day, after the date if the format has one. */
  private String clock(Format format, Temporal time) {
    FormatStyle date = format == Format.TIME ? null : FormatStyle.LONG;
    var pattern = new DateTimeFormatterBuilder();
    if (!FIXED_CLOCK.contains(dates.getLanguage())) {
      pattern.appendLocalized(date, FormatStyle.SHORT);
    } else if (date == null) {
      pattern.appendPattern("HH:mm");
    } else {
      pattern.append(DATE).appendPattern(", HH:mm");
    }
    return pattern.toFormatter(dates).format(time).replace('\u202f', ' '); // as in Money
  }

  /** A time without an offset is in the shop's zone. Returns null for any other text. */
  private @Nullable Temporal parse(String text) {
    Optional<Instant> moment = Times.parse(text, zone);
    if (moment.isPresent()) {
      return moment.get().atZone(zone);
    }
    try {
      return text.contains(":") ? LocalTime.parse(text) : LocalDate.parse(text);
    } catch (DateTimeException e) {
      return null;
    }
  }
}
