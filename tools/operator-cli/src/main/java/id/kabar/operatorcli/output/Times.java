package id.kabar.operatorcli.output;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times in this machine's time zone. Every option that takes a time accepts both forms. */
public final class Times {

  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private Times() {}

  /** For sentences, details and suggested commands: one word, with its offset and all digits. */
  public static String exact(Instant time) {
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(ZoneId.systemDefault()));
  }

  /** Returns any text that is not a time unchanged. */
  public static String exact(String time) {
    try {
      return exact(Instant.parse(time));
    } catch (DateTimeException noTime) {
      return time;
    }
  }

  /**
   * For lists. The fraction is cut off and not rounded, so a filter with this time selects the rows
   * as their printed times suggest. Only an hour that occurs twice has an offset.
   */
  static String brief(String time) {
    try {
      ZonedDateTime local = Instant.parse(time).atZone(ZoneId.systemDefault());
      boolean repeated =
          !local.withEarlierOffsetAtOverlap().equals(local.withLaterOffsetAtOverlap());
      return SECONDS.format(local) + (repeated ? local.getOffset().getId() : "");
    } catch (DateTimeException noTime) {
      return time;
    }
  }
}
