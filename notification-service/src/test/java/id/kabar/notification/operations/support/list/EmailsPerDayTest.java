package id.kabar.notification.operations.support.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.settings.GivenSettings;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class EmailsPerDayTest {

  /** Already October 26 in Berlin, where the day before has had 25 hours. */
  private Instant now = Instant.parse("2026-10-25T23:30:00Z");

  @Test
  void daysAreThoseOfTheShopsTimeZone() {
    List<Day> days = chart().counts().days();

    assertThat(days).hasSize(30);
    assertThat(days.getLast().date()).isEqualTo("2026-10-26");
    assertThat(days.get(28).since()).isEqualTo("2026-10-25T00:00+02:00");
    assertThat(days.get(28).until()).isEqualTo("2026-10-26T00:00+01:00");
  }

  @Test
  void omitsTheDaysThatMayBePruned() {
    assertThat(chart("ledger.closed-dead-letter-retention", "10d").counts().days()).hasSize(10);
  }

  @Test
  void countOfThreeSecondsIsReusedForFiveMinutes() {
    EmailsPerDay chart = chart();
    Instant first = chart.counts().countedAt();

    now = first.plusSeconds(299);
    assertThat(chart.counts().countedAt()).isEqualTo(first);
    now = first.plusSeconds(300);
    assertThat(chart.counts().countedAt()).isAfter(first);
  }

  /** Each day takes 100 ms to count. */
  private EmailsPerDay chart(String... settings) {
    Clock clock = mock();
    when(clock.instant()).then(_ -> now);
    Candidates candidates = mock();
    when(candidates.count(any(), any(), any()))
        .then(
            call -> {
              now = now.plusMillis(100);
              return new Day(
                  call.<OffsetDateTime>getArgument(0).toLocalDate(),
                  call.getArgument(0),
                  call.getArgument(1),
                  0,
                  0);
            });
    return new EmailsPerDay(
        candidates,
        GivenSettings.email("time-zone", "Europe/Berlin"),
        GivenSettings.notification(settings),
        clock);
  }
}
