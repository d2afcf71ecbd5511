package id.kabar.support.values;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads ISO 8601, also as databases and frameworks write it: with spaces, UTC, +07 or +0700. */
public final class Times {

  private static final Pattern TIME =
      Pattern.compile(
          "(?i)(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d[\\d:.]*) ?(?:(Z|UTC|GMT)|([+-][\\d:]{2,8})(?: [A-Z]{3,5})?)?");

  private Times() {}

  /**
   * Returns nothing unless the text is a date with a time of day.
   *
   * @param zone of a time without an offset; null requires the offset
   */
  public static Optional<Instant> parse(String text, @Nullable ZoneId zone) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return Optional.empty();
    }
    String offset = time.group(3) == null ? time.group(4) : "Z";
    try {
      var local = LocalDateTime.parse(time.group(1) + "T" + time.group(2));
      return Optional.ofNullable(offset == null ? zone : ZoneOffset.of(offset))
          .map(it -> local.atZone(it).toInstant());
    } catch (DateTimeException impossible) {
      return Optional.empty();
    }
  }
}
