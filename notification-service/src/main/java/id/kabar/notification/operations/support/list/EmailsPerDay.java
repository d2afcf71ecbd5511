package id.kabar.notification.operations.support.list;

import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.web.Problems;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Counts the sent and the failed emails of the last 30 days, by the day they were received. */
@Component
class EmailsPerDay {

  private static final int DAYS = 30;

  /** A count is reused for this multiple of its duration, which limits its load to about 1%. */
  private static final int REUSE_FACTOR = 100;

  /** The oldest day first. Days that may be partly pruned are omitted. */
  record DailyCounts(List<Day> days, String timeZone, Instant countedAt) {}

  private final Candidates candidates;
  private final ZoneId zone;
  private final long days;
  private final Clock clock;

  private @Nullable DailyCounts counts;
  private Instant reuseUntil = Instant.MIN;

  EmailsPerDay(
      Candidates candidates, EmailSettings email, NotificationSettings settings, Clock clock) {
    var ledger = settings.ledger();
    long kept = Math.min(ledger.retention().toDays(), ledger.closedDeadLetterRetention().toDays());
    this.candidates = candidates;
    this.zone = email.timeZone();
    this.days = Math.min(DAYS, kept);
    this.clock = clock;
  }

  /** One statement per day, so that none holds a connection or a snapshot for long. */
  synchronized DailyCounts counts() {
    Instant start = clock.instant();
    if (counts == null || !start.isBefore(reuseUntil)) {
      LocalDate end = LocalDate.ofInstant(start, zone).plusDays(1);
      List<String> types = candidates.storedTypes();
      var counted =
          end.minusDays(days)
              .datesUntil(end)
              .map(it -> candidates.count(startOf(it), startOf(it.plusDays(1)), types));
      counts = new DailyCounts(counted.toList(), zone.getId(), start);
      reuseUntil = start.plus(Duration.between(start, clock.instant()).multipliedBy(REUSE_FACTOR));
    }
    return counts;
  }

  /** The start of this many calendar days, of which today is the last. */
  Instant startOfLast(int count) {
    Problems.within("days", count, DAYS);
    return startOf(LocalDate.ofInstant(clock.instant(), zone).minusDays(count - 1L)).toInstant();
  }

  private OffsetDateTime startOf(LocalDate day) {
    return day.atStartOfDay(zone).toOffsetDateTime();
  }
}
