package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritePaceTest {

  private long now;
  private final WritePace pace = new WritePace(() -> now);

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # writes, ms before each, ms until the next may start
          20,   0,  0
          21,   0,  50
          1000, 10, 50
          1000, 50, 0
          """)
  void onlyASustainedLoadWaits(int writes, int pause, int wait) {
    now += Duration.ofHours(1).toNanos();
    for (int write = 0; write < writes; write++) {
      now += Duration.ofMillis(pause).toNanos();
      pace.onWrite();
    }

    assertThat(pace.untilNextWrite()).hasMillis(wait);
  }
}
