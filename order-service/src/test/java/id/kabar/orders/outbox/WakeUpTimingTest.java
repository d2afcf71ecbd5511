package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.orders.outbox.OutboxSettings.WakeUpSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.util.unit.DataSize;

@Timeout(20)
class WakeUpTimingTest {

  private static final Duration FOR_EVER = Duration.ofDays(1);

  private final WakeUpNotifier doorbell = doorbell(FOR_EVER);

  @Test
  void paymentThatIsAloneIsToldOfAtOnce() throws InterruptedException {
    pay();
    doorbell.awaitEvents();

    pay();

    doorbell.awaitEvents(); // though the pause is not over
  }

  @Test
  void oneRingTellsOfAllThatWereAboutToCommit() throws Exception {
    pay();
    doorbell.awaitEvents();
    doorbell.expect();
    pay();
    FutureTask<Boolean> ring = await(doorbell);
    pay();
    assertThat(ring.isDone()).isFalse();

    doorbell.over(); // without an event, as after a rollback

    assertThat(ring.get()).isTrue();
    assertThat(await(doorbell).isDone()).as("nothing is left to tell").isFalse();
  }

  @Test
  void firstRingWaitsForNobody() throws InterruptedException {
    doorbell.expect();
    pay();

    doorbell.awaitEvents();
  }

  @Test
  void waitsForOthersNoLongerThanThePause() throws InterruptedException {
    WakeUpNotifier impatient = doorbell(Duration.ofMillis(20));
    impatient.expect();
    for (int payment = 0; payment < 3; payment++) {
      impatient.expect();
      impatient.ring();
      impatient.over();

      impatient.awaitEvents();
    }
  }

  @Test
  void transactionsWithoutAnEventRingForNothing() throws Exception {
    FutureTask<Boolean> ring = await(doorbell);
    doorbell.expect();
    doorbell.over();
    assertThat(ring.isDone()).isFalse();

    pay();

    assertThat(ring.get()).isTrue();
  }

  @Test
  void collectsPaymentsOnlyAfterSeveralArrivedTogether() throws InterruptedException {
    WakeUpNotifier batching = doorbell(Duration.ZERO, FOR_EVER);
    for (int payments : new int[] {1, 1, 2}) {
      for (int i = 0; i < payments; i++) {
        batching.ring();
      }
      batching.awaitEvents();
    }

    batching.ring();

    assertThat(await(batching).isDone()).isFalse();
    assertThat(batching.intervalAfter(2)).isLessThan(FOR_EVER);
    assertThat(batching.intervalAfter(1_000)).isEqualTo(FOR_EVER);
  }

  /** Which rings for nobody, as nobody has opened it. */
  private static WakeUpNotifier doorbell(Duration pause) {
    return doorbell(pause, Duration.ZERO);
  }

  private static WakeUpNotifier doorbell(Duration pause, Duration maxInterval) {
    Duration second = Duration.ofSeconds(1);
    return new WakeUpNotifier(
        mock(),
        new OutboxSettings(
            DataSize.ofKilobytes(900),
            new WakeUpSettings(true, pause, maxInterval, second, second)),
        new SimpleMeterRegistry());
  }

  private void pay() {
    doorbell.expect();
    doorbell.ring();
    doorbell.over();
  }

  /** Returns when the ringer waits. */
  private static FutureTask<Boolean> await(WakeUpNotifier doorbell) {
    FutureTask<Boolean> ring =
        new FutureTask<>(
            () -> {
              doorbell.awaitEvents();
              return true;
            });
    Thread ringer = Thread.ofPlatform().daemon().start(ring);
    Awaitility.await()
        .until(
            () ->
                ringer.getState() == Thread.State.WAITING
                    || ringer.getState() == Thread.State.TIMED_WAITING);
    return ring;
  }
}
