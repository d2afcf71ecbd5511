package id.kabar.notification.operations.support.list;

import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.web.Problems;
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
 * @param refused only emails that are retried after a shared refusal
 */
record EmailFilter(
    @Nullable EmailState state,
    @Nullable String kind,
    Instant since,
    Instant until,
    @Nullable NextActor nextActor,
    boolean refused) {

  private static final Instant END = Instant.parse("3000-01-01T00:00:00Z");

  /** Reads the parameters of a request, of which an empty one selects everything. */
  static EmailFilter read(
      String state,
      String kind,
      String since,
      String until,
      String nextActor,
      boolean attention,
      boolean refused) {
    NextActor actor = constant("nextActor", NextActor.class, nextActor);
    if (attention && actor != null && actor != NextActor.PERSON) {
      throw Problems.badRequest("attention: means nextActor=PERSON; omit one of the two");
    }
    var filter =
        new EmailFilter(
            constant("state", EmailState.class, state),
            kind.isEmpty() ? null : kind,
            since.isEmpty() ? Instant.EPOCH : time("since", since),
            until.isEmpty() ? END : time("until", until),
            attention ? NextActor.PERSON : actor,
            refused);
    if (filter.since().isAfter(filter.until())) {
      throw Problems.badRequest("since: must not be later than until; swap the two");
    }
    return filter;
  }

  private static <E extends Enum<E>> @Nullable E constant(
      String parameter, Class<E> type, String name) {
    try {
      return name.isEmpty()
          ? null
          : Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException unknown) {
      throw Problems.badRequest(
          parameter + ": must be one of " + Arrays.toString(type.getEnumConstants()));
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
