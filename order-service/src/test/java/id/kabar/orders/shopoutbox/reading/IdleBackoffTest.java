package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdleBackoffTest {

  private static final Duration SHORTEST = Duration.ofMillis(200);

  @Test
  void pauseGrowsToItsMaximumUntilARowArrives() {
    var idle = new IdleBackoff();

    List<Duration> pauses = Stream.generate(() -> idle.lengthen(SHORTEST)).limit(1000).toList();

    assertThat(pauses).isSorted();
    Duration idleFor = Duration.ZERO;
    for (Duration pause : pauses) {
      if (idleFor.toSeconds() < 30) {
        assertThat(pause).as("after %s", idleFor).isEqualTo(SHORTEST);
      } else if (idleFor.toSeconds() >= 60) {
        assertThat(pause).as("after %s", idleFor).hasMillis(1500);
      }
      idleFor = idleFor.plus(pause);
    }
    assertThat(idle.lengthen(Duration.ZERO)).isZero();
    assertThat(idle.lengthen(SHORTEST)).isEqualTo(SHORTEST);
  }
}
