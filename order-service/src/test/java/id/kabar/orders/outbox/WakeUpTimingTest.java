package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class WakeUpTimingTest {

  private final List<Thread> threads = new ArrayList<>();
  private double poolUsage;
  private WakeUpTiming timing = new WakeUpTiming(Duration.ofDays(1), () -> poolUsage);

  @AfterEach
  void endThreads() {
    threads.forEach(Thread::interrupt);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          commits, pool usage, interval in ms
          1000,    0,          0
          10,      0.9,        0
          1000,    0.2,        0
          1000,    0.3,        40
          1000,    0.7,        200
          1000,    0.9,        200
          """)
  void intervalGrowsWithTheAverageUsageOfThePool(int commits, double usage, long millis) {
    timing = new WakeUpTiming(Duration.ofMillis(200), () -> poolUsage);

    commit(commits, usage);

    assertThat(timing.interval()).isCloseTo(Duration.ofMillis(millis), Duration.ofMillis(1));
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0.1, true", "0.3, false"})
  void waitsOnlyIfManyConnectionsAreBusy(double usage, boolean dueAtOnce)
      throws InterruptedException {
    commit(1, 0);
    timing.awaitDue();

    commit(1_000, usage);

    assertThat(nextNotification().isDone()).isEqualTo(dueAtOnce);
  }

  @Test
  void firstCommitOfAnIntervalIsDueAtOnceEvenUnderLoad() {
    commit(1_000, 0.9);

    assertThat(nextNotification().isDone()).isTrue();
  }

  @Test
  void oneNotificationCoversAllCommitsSoFar() throws Exception {
    commit(3, 0);
    timing.awaitDue();
    FutureTask<Boolean> next = nextNotification();
    assertThat(next.isDone()).isFalse();

    commit(1, 0);

    assertThat(next.get()).isTrue();
  }

  @Test
  void intervalShrinksWhenTheLoadFalls() {
    commit(1_000, 0.9);

    commit(2_000, 0);

    assertThat(timing.interval()).isLessThan(Duration.ofMillis(1));
  }

  @Test
  void waitsNoLongerThanTheInterval() throws Exception {
    timing = new WakeUpTiming(Duration.ofMillis(20), () -> poolUsage);
    commit(1_000, 0.9);
    timing.awaitDue();

    commit(1, 0.9);

    assertThat(nextNotification().get()).isTrue();
  }

  private void commit(int times, double usage) {
    poolUsage = usage;
    for (int i = 0; i < times; i++) {
      timing.committed();
    }
  }

  /** Returns when the notification is due or its thread waits. */
  private FutureTask<Boolean> nextNotification() {
    FutureTask<Boolean> due =
        new FutureTask<>(
            () -> {
              timing.awaitDue();
              return true;
            });
    Thread thread = Thread.ofPlatform().daemon().start(due);
    threads.add(thread);
    await()
        .pollInterval(Duration.ofMillis(2))
        .until(
            () ->
                due.isDone()
                    || thread.getState() == Thread.State.WAITING
                    || thread.getState() == Thread.State.TIMED_WAITING);
    return due;
  }
}
