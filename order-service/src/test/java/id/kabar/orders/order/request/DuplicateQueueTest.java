package id.kabar.orders.order.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DuplicateQueueTest {

  @Test
  void duplicateWaitsForTheFirstRequestWhileOtherNumbersProceed() throws Exception {
    DuplicateQueue queue = new DuplicateQueue(Duration.ofHours(1));
    var duplicate = new FutureTask<>(() -> queue.run("A", () -> "duplicate"));

    String other =
        queue.run(
            "A",
            () -> {
              Thread thread = Thread.startVirtualThread(duplicate);
              await()
                  .atMost(Duration.ofMinutes(1))
                  .until(
                      () -> duplicate.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
              assertThat(duplicate.isDone()).isFalse();
              return queue.run("B", () -> "other");
            });

    assertThat(other).isEqualTo("other");
    assertThat(duplicate.get(1, TimeUnit.MINUTES)).isEqualTo("duplicate");
  }

  @Test
  void duplicateProceedsAfterTheMaximumWait() {
    DuplicateQueue queue = new DuplicateQueue(Duration.ZERO);

    String result = queue.run("A", () -> queue.run("A", () -> "duplicate"));

    assertThat(result).isEqualTo("duplicate");
  }
}
