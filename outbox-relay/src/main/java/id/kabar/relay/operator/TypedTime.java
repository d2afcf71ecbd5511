package id.kabar.relay.operator;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A time as people type it. */
final class TypedTime {

  static final String EXAMPLES =
      "2026-12-18, 2026-12-18 21:00, 2026-12-18T21:00:00+07:00, yesterday or 2h (two hours ago)";

  /** The plus of an offset arrives as a space from a client that did not encode it. */
  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
              + "(?: ?(Z|[+-]\\d\\d(?::?\\d\\d)?)| (\\d\\d:\\d\\d))?)?");

  private static final Pattern AGO = Pattern.compile("(\\d{1,6}) ?([SMHDW])(?: AGO)?");
  private static final Pattern EPOCH_SECONDS = Pattern.compile("\\d{9,11}");

  private TypedTime() {}

  /**
   * Reads it.
   *
   * @param now by the clock that wrote what the time is compared with
   * @param zone of a time without an offset
   * @return null when it is no time
   */
  static @Nullable Instant parse(String text, Instant now, ZoneId zone) {
    String typed = text.strip().toUpperCase(Locale.ROOT);
    Matcher date = DATE.matcher(typed);
    Matcher ago = AGO.matcher(typed);
    try {
      if (date.matches()) {
        return date(date, zone);
      }
      if (ago.matches()) {
        return now.minus(unit(ago.group(2)).multipliedBy(Long.parseLong(ago.group(1))));
      }
      if (EPOCH_SECONDS.matcher(typed).matches()) {
        return Instant.ofEpochSecond(Long.parseLong(typed));
      }
    } catch (DateTimeException e) { // 2026-02-30, for instance
      return null;
    }
    LocalDate today = now.atZone(zone).toLocalDate();
    return switch (typed) {
      case "NOW" -> now;
      case "TODAY" -> today.atStartOfDay(zone).toInstant();
      case "YESTERDAY" -> today.minusDays(1).atStartOfDay(zone).toInstant();
      default -> null;
    };
  }

  private static Instant date(Matcher typed, ZoneId zone) {
    LocalDate day = LocalDate.parse(typed.group(1));
    if (typed.group(2) == null) {
      return day.atStartOfDay(zone).toInstant();
    }
    ZoneId its = zone;
    if (typed.group(3) != null) {
      its = ZoneOffset.of(typed.group(3));
    } else if (typed.group(4) != null) {
      its = ZoneOffset.of("+" + typed.group(4));
    }
    return day.atTime(LocalTime.parse(typed.group(2))).atZone(its).toInstant();
  }

  private static Duration unit(String letter) {
    return switch (letter) {
      case "S" -> Duration.ofSeconds(1);
      case "M" -> Duration.ofMinutes(1);
      case "H" -> Duration.ofHours(1);
      case "D" -> Duration.ofDays(1);
      default -> Duration.ofDays(7);
    };
  }
}
