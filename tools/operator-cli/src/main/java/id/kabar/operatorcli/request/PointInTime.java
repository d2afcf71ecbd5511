package id.kabar.operatorcli.request;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A time on the command line: how long ago it was, a day, or a day and an hour. What has no offset
 * is meant in this machine's time zone, and a day is its first moment.
 */
public record PointInTime(Clock clock) implements ITypeConverter<Instant> {

  /** For the descriptions of options. */
  public static final String EXAMPLES = "2h, yesterday, 2026-12-18, '2026-12-18 21:00'";

  private static final Pattern AGO = Pattern.compile("((?:\\d+d)?)((?:\\d+[hms])*)(?: ago)?");
  private static final DateTimeFormatter MOMENT =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendPattern("['T'][ ][H:mm[:ss]]")
          .optionalStart()
          .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
          .optionalEnd()
          .appendPattern("[ ][XXXXX][XX][X]")
          .toFormatter(Locale.ROOT);

  @Override
  public Instant convert(String typed) {
    String text = typed.strip().toLowerCase(Locale.ROOT);
    LocalDate today = LocalDate.now(clock);
    try {
      Matcher ago = AGO.matcher(text);
      if (!text.isEmpty() && ago.matches()) {
        String time = ago.group(2).isEmpty() ? "" : "t" + ago.group(2);
        return clock.instant().minus(Duration.parse("p" + ago.group(1) + time));
      }
      if (text.equals("now")) {
        return clock.instant();
      }
      String dated =
          text.replace("today", today.toString())
              .replace("yesterday", today.minusDays(1).toString());
      return switch (MOMENT.parseBest(
          dated, ZonedDateTime::from, LocalDateTime::from, LocalDate::from)) {
        case ZonedDateTime moment -> moment.toInstant();
        case LocalDateTime moment -> moment.atZone(clock.getZone()).toInstant();
        case TemporalAccessor day -> LocalDate.from(day).atStartOfDay(clock.getZone()).toInstant();
      };
    } catch (DateTimeException | ArithmeticException e) {
      throw new TypeConversionException(
          "'%s' is not a valid time; try %s or 2026-12-18T21:00:00+07:00"
              .formatted(typed, EXAMPLES));
    }
  }
}
