package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PollPacingTest {

  private final PollPacing pacing = new PollPacing();

  @ParameterizedTest(name = "{0} records every {1} ms: pause of {2} ms")
  @CsvSource({"1, 1000, 0", "1, 50, 0", "1, 5, 28", "12, 30, 28", "500, 30, 0"})
  void pausesOnlyWhenSmallBatchesArriveQuickly(int records, long everyMillis, long pauseMillis) {
    for (int poll = 0; poll < 200; poll++) {
      pauseAfter(records, poll * everyMillis);
    }

    assertThat(pauseAfter(records, 200 * everyMillis)).hasMillis(pauseMillis);
  }

  @Test
  void loneEventAfterABurstCausesNoPause() {
    pauseAfter(500, 0);

    assertThat(pauseAfter(1, 5_000)).isZero();
  }

  /** Storing a batch takes 2 ms. */
  private Duration pauseAfter(int records, long atMillis) {
    return pacing.pauseAfter(records, atMillis * 1_000_000, (atMillis + 2) * 1_000_000);
  }
}
