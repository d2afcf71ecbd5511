package id.kabar.operatorcli.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {

  /** Friday evening in Jakarta, seven hours ahead of UTC. */
  private final PointInTime times =
      new PointInTime(
          Clock.fixed(Instant.parse("2026-12-18T14:00:00Z"), ZoneId.of("Asia/Jakarta")));

  @ParameterizedTest
  @CsvSource({
    "2h, 2026-12-18T12:00:00Z",
    "90m, 2026-12-18T12:30:00Z",
    "1d12h ago, 2026-12-17T02:00:00Z",
    "now, 2026-12-18T14:00:00Z",
    "today, 2026-12-17T17:00:00Z",
    "Yesterday, 2026-12-16T17:00:00Z",
    "yesterday 9:30, 2026-12-17T02:30:00Z",
    "2026-12-18, 2026-12-17T17:00:00Z",
    "2026-12-18 21:00, 2026-12-18T14:00:00Z",
    "2026-12-18T21:00:30, 2026-12-18T14:00:30Z",
    "2026-12-18T21:00:00Z, 2026-12-18T21:00:00Z",
    "2026-12-18T21:00:00.5+05:30, 2026-12-18T15:30:00.5Z",
    "2026-12-18 21:00 -0300, 2026-12-19T00:00:00Z",
  })
  void parsesEachFormat(String typed, Instant meant) {
    assertThat(times.convert(typed)).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "last week", "18.12.2026", "2026-13-01", "2026-12-18 25:00", "2", "h"})
  void rejectsInvalidTimesWithExamples(String typed) {
    assertThatThrownBy(() -> times.convert(typed))
        .hasMessageStartingWith(
            "'%s' is not a valid time; try 2h, yesterday, 2026-12-18".formatted(typed))
        .hasMessageNotContaining("java");
  }
}
