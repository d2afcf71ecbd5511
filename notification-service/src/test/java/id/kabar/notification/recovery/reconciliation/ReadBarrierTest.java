package id.kabar.notification.recovery.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.kafka.PartitionProgress;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadBarrierTest {

  private static final TopicPartition PAID = new TopicPartition("order.paid", 0);
  private static final TopicPartition EVENTS = new TopicPartition("order.events", 0);
  private static final Instant START = Instant.EPOCH;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "backlog is still unread,             10, 100, true,     5, false",
    "backlog is read slowly,              11, 100, true,  3600, false",
    "no consumer is running,              10, 100, false, 3600, false",
    "read past the barrier under load,   100, 900, true,     5, true",
    "retention deleted the backlog,      100, 100, false,    5, true",
    "log was restored to a shorter one,    5,   5, true,     5, true",
    "live consumer has nothing to commit, 10, 100, true,    60, true"
  })
  void passesOnlyWhenNoEarlierRecordCanStillArrive(
      String situation, long next, long end, boolean assigned, long seconds, boolean passed) {
    var barrier = new ReadBarrier(START, Map.of(PAID, new PartitionProgress(10, 100, true)));

    assertThat(
            barrier.advance(
                START.plusSeconds(seconds),
                Map.of(PAID, new PartitionProgress(next, end, assigned))))
        .as(situation)
        .isEqualTo(passed);
  }

  @Test
  void waitsForBothTopicsUnlessOneIsDeleted() {
    var behind = new PartitionProgress(0, 1, true);
    var read = new PartitionProgress(1, 1, true);
    var barrier = new ReadBarrier(START, Map.of(PAID, behind, EVENTS, behind));

    assertThat(barrier.advance(START, Map.of(PAID, read, EVENTS, behind))).isFalse();
    assertThat(barrier.advance(START, Map.of(PAID, read))).isTrue();
  }
}
