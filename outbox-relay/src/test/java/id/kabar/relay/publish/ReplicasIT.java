package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.publish.GivenTopic.Message;
import id.kabar.relay.publish.OutboxRelay.Pace;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Several relays, and several keys, share one outbox. */
class ReplicasIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void threeRelaysKeepTheOrderOfEveryKeyWithoutDuplicates() {
    try (GivenRelay _ = GivenRelay.withLongTimeouts(outbox, topic).start();
        GivenRelay _ = GivenRelay.withLongTimeouts(outbox, topic).start();
        GivenRelay _ = GivenRelay.withLongTimeouts(outbox, topic).start()) {
      outbox.appendMany(1000, 10);
      outbox.awaitPublished();
    }
    List<Message> messages = topic.messages();
    assertThat(messages).hasSize(10_000);
    assertThat(GivenTopic.firstArrivals(messages)).isEqualTo(outbox.archivedByKey());
  }

  /** Relays that waited for each other's locks would never meet. */
  @Test
  void fourRelaysHaveBatchesInFlightAtTheSameTime()
      throws InterruptedException, ExecutionException {
    outbox.appendMany(1000, 10);
    CyclicBarrier meeting = new CyclicBarrier(4);
    try (GivenRelay relay = GivenRelay.withLongTimeouts(outbox, topic);
        ExecutorService relays = Executors.newVirtualThreadPerTaskExecutor()) {
      Callable<Pace> batch =
          () -> {
            try (Outbox session = outbox.session();
                OutboxRelay one =
                    relay.outboxRelay(relay.publisherThatFirst(() -> meet(meeting)))) {
              return one.relayOnce(session);
            }
          };
      for (Future<Pace> one : relays.invokeAll(Collections.nCopies(4, batch))) {
        assertThat(one.get()).isEqualTo(Pace.CONTINUE);
      }
    }
    assertThat(topic.ids()).hasSizeGreaterThan(1000).doesNotHaveDuplicates();
  }

  private static void meet(CyclicBarrier meeting) {
    try {
      meeting.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
      throw new IllegalStateException("the others did not come", e);
    }
  }
}
