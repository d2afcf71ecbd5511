package id.kabar.orders.api;

import id.kabar.support.values.Times;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the numbers, identifiers and times of a request. Each method throws {@link InvalidValue}.
 */
final class ScalarFields {

  // Checking thousands of decimal places for a fraction would be slow.
  private static final int MAX_SCALE = 100;

  private static final int QUANTITY_SCALE = 6;

  /** Later than the zero times that databases and languages use for "never". */
  private static final Instant EARLIEST = Instant.parse("1971-01-01T00:00:00Z");

  private static final Instant LATEST = Instant.parse("+10000-01-01T00:00:00Z");

  /** Covers a shop that labels its local time as UTC. */
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofDays(1);

  private ScalarFields() {}

  /** Order numbers and references are integers in many shops. */
  static @Nullable String text(JsonNode node) {
    require(node.isString() || node.isIntegralNumber(), "must be a string");
    String text = TypedText.trimmed(node.asString());
    return text.isEmpty() ? null : text;
  }

  static long amount(JsonNode node) {
    return wholeNumber(node, "; amounts are in the currency's minor unit");
  }

  static long revision(JsonNode node) {
    String hint = ", such as the order's modification time in seconds since 1970";
    long revision = wholeNumber(node, hint);
    require(revision >= 0 && revision < 1L << 53, "must be from 0 to 2^53 - 1" + hint);
    return revision;
  }

  /** 150000, 150000.0 and 1.5e5 are equal. */
  private static long wholeNumber(JsonNode node, String hint) {
    require(node.isNumber(), "must be a whole number without quotes" + hint);
    BigDecimal value = clamped(node);
    require(
        value.scale() <= MAX_SCALE && value.stripTrailingZeros().scale() <= 0,
        "must be a whole number" + hint);
    return value.longValueExact();
  }

  /** Drops the noise of binary fractions, such as 0.30000000000000004. */
  static BigDecimal quantity(JsonNode node) {
    String rule = "must be a number without quotes, such as 2 or 0.75";
    require(node.isNumber(), rule);
    BigDecimal value = clamped(node);
    require(Math.abs(value.scale()) <= MAX_SCALE, rule);
    BigDecimal rounded = value.setScale(QUANTITY_SCALE, RoundingMode.HALF_UP).stripTrailingZeros();
    return rounded.setScale(Math.max(0, rounded.scale()), RoundingMode.UNNECESSARY);
  }

  /** Values beyond a long are clamped, so that the field's constraint reports its range. */
  private static BigDecimal clamped(JsonNode node) {
    return node.decimalValue()
        .min(BigDecimal.valueOf(Long.MAX_VALUE))
        .max(BigDecimal.valueOf(Long.MIN_VALUE));
  }

  /** Reads the time of something that has happened, in PostgreSQL's precision. */
  static @Nullable Instant pastTime(JsonNode node, Clock clock) {
    Instant time = time(node);
    require(
        time == null || time.isBefore(clock.instant().plus(MAX_CLOCK_DIFFERENCE)),
        "must not be in the future");
    return time;
  }

  static @Nullable Instant time(JsonNode node) {
    String rule =
        "must be a time with its offset, such as 2026-12-24T09:30:00+07:00 or 2026-12-24T02:30:00Z";
    require(node.isString(), rule);
    String text = text(node);
    if (text == null) {
      return null;
    }
    Instant time = Times.parse(text, null).orElseThrow(() -> new InvalidValue(rule));
    require(time.isAfter(EARLIEST), "must be after 1970; omit it if the time is unknown");
    require(time.isBefore(LATEST), "must be before the year 10000");
    return time.truncatedTo(ChronoUnit.MICROS);
  }

  static void require(boolean condition, String rule) {
    if (!condition) {
      throw new InvalidValue(rule);
    }
  }
}
