package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import id.kabar.orders.outbox.Outbox;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RowWorkersTest {

  private static final int CORES = Math.max(2, Runtime.getRuntime().availableProcessors());

  private record Run(int workers, int waitingWriters) {}

  @Test
  void smallRowsUseMostOfThePool() {
    assertThat(run(10, 200, true)).isEqualTo(new Run(7, 0));
  }

  @Test
  void largerRowsUseOneWorkerPerCoreAndTheOthersCountAsWaiting() {
    assertThat(run(10 * CORES, 100 * CORES, false)).isEqualTo(new Run(CORES, 6 * CORES));
  }

  @Test
  void loneRowDoesNotDelayTheRelays() {
    assertThat(run(10, 1, false).waitingWriters()).isZero();
  }

  @Test
  void poolOfOneConnectionHasOneWorker() {
    assertThat(run(1, 200, false)).isEqualTo(new Run(1, 0));
  }

  private static Run run(int poolSize, int sequences, boolean smallRows) {
    var waiting = new AtomicInteger();
    Outbox outbox = mock();
    doAnswer(call -> waiting.getAndSet(call.getArgument(0)))
        .when(outbox)
        .setWaitingWriters(anyInt());

    Run run =
        new RowWorkers(outbox, poolSize)
            .run(sequences, smallRows, workers -> new Run(workers, waiting.get()));

    assertThat(waiting).as("after the batch").hasValue(0);
    return run;
  }
}
