package id.kabar.notification.support.list;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.support.EmailState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Selects emails. A null component matches everything.
 *
 * @param since the email was received then or later
 * @param until the email was received before then
 * @param attention whether to select only what a person must act on
 */
record EmailFilter(
    @Nullable EmailState state,
    @Nullable String kind,
    Instant since,
    Instant until,
    boolean attention) {

  private static final Instant END = Instant.parse("3000-01-01T00:00:00Z");

  /** Reads the parameters of a request, of which an empty one selects everything. */
  static EmailFilter read(
      String state, String kind, String since, String until, boolean attention) {
    var filter =
        new EmailFilter(
            state.isEmpty() ? null : state(state),
            kind.isEmpty() ? null : kind,
            since.isEmpty() ? Instant.EPOCH : time("since", since),
            until.isEmpty() ? END : time("until", until),
            attention);
    if (filter.since().isAfter(filter.until())) {
      throw Problems.badRequest("since: must not be later than until; swap the two");
    }
    return filter;
  }

  private static EmailState state(String name) {
    try {
      return EmailState.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException unknown) {
      throw Problems.badRequest("state: must be one of " + Arrays.toString(EmailState.values()));
    }
  }

  private static Instant time(String parameter, String text) {
    try {
      Instant time = Instant.parse(text);
      return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time.isAfter(END) ? END : time;
    } catch (DateTimeParseException invalid) {
      throw Problems.badRequest(
          parameter
              + ": must be a time with its zone, such as 2026-11-30T10:15:00Z; in a URL, write + as %2B");
    }
  }
}
