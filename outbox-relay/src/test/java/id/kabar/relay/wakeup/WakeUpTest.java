package id.kabar.relay.wakeup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WakeUpTest {

  private static final Duration LONG = Duration.ofMinutes(5);

  private final WakeUp wakeUp = new WakeUp();

  @Test
  void keepsASignalForTheNextWait() throws InterruptedException {
    wakeUp.newEvents();
    wakeUp.newEvents();

    assertThat(wakeUp.await(LONG)).isTrue();

    assertThat(wakeUp.await(Duration.ofMillis(1))).as("two signals are kept as one").isFalse();
  }

  @Test
  void workersSignalIsNotANotification() throws InterruptedException {
    wakeUp.moreToDo();

    assertThat(wakeUp.await(LONG)).isFalse();
  }

  @Test
  void doesNotWaitAfterStop() throws InterruptedException {
    wakeUp.stop();

    for (int worker = 0; worker < 5; worker++) {
      wakeUp.await(LONG);
    }
  }
}
