package id.kabar.notification.operations.support.list;

import id.kabar.notification.web.Problems;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A place in the list of emails, which is sorted by time and then by id, both descending. */
record Position(Instant at, UUID id) {

  private static final Pattern CURSOR =
      Pattern.compile("(\\d{1,17})_(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})");

  /** The place that is followed by all emails from before this time, and by no others. */
  static Position before(Instant time) {
    return new Position(time, new UUID(0, 0));
  }

  static Position parse(String cursor) {
    Matcher parts = CURSOR.matcher(cursor);
    if (!parts.matches()) {
      throw Problems.badRequest(
          "after: must be the value of next from the previous page; omit it for the first page");
    }
    return new Position(
        Instant.EPOCH.plus(Long.parseLong(parts.group(1)), ChronoUnit.MICROS),
        UUID.fromString(parts.group(2)));
  }

  String cursor() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, at) + "_" + id;
  }
}
