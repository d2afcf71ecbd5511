package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.RelaySettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PollIntervalsTest {

  private static final Duration MINIMUM = Duration.ofMillis(20);
  private static final Duration MAXIMUM = Duration.ofSeconds(1);

  private long notifications;
  private final PollIntervals polls =
      new PollIntervals(new RelaySettings.Poll(MINIMUM, MAXIMUM, MAXIMUM), () -> notifications);

  @Test
  void doublesFromTheMinimumWithoutNotifications() {
    assertThat(polls.next(true)).isEqualTo(MINIMUM);
    assertThat(polls.next(false)).isEqualTo(MINIMUM.multipliedBy(2));
  }

  @Test
  void leavesTheNextBatchToWritersThatNotify() {
    notifications++;
    polls.beforeClaim();

    assertThat(polls.next(true)).isEqualTo(PollIntervals.BESIDE_NOTIFICATIONS);
  }

  @Test
  void pollsSoonIfAnotherWorkerMayHaveSkippedItsBuckets() {
    polls.beforeClaim();
    notifications++;

    assertThat(polls.next(true)).isEqualTo(MINIMUM);
  }
}
