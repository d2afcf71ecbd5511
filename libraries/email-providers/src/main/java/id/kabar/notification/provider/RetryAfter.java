package id.kabar.notification.provider;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the {@code Retry-After} header, which holds seconds or a date. */
public final class RetryAfter {

  private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");
  private static final Duration MAXIMUM = Duration.ofMinutes(5);

  private RetryAfter() {}

  /** Returns a pause of at most five minutes, or null if the header is absent or malformed. */
  public static @Nullable Duration parse(@Nullable String header, Clock clock) {
    if (header == null) {
      return null;
    }
    String text = header.strip();
    double millis;
    if (SECONDS.matcher(text).matches()) {
      millis = Double.parseDouble(text) * 1_000;
    } else {
      try {
        var date = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
        millis = Duration.between(clock.instant(), date).toMillis();
      } catch (DateTimeException e) {
        return null;
      }
    }
    return Duration.ofMillis(
        (long) Math.ceil(Math.clamp(millis, 0.0, (double) MAXIMUM.toMillis())));
  }
}
