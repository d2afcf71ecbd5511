package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.listener.MessageListenerContainer;

class TopicMonitorTest {

  private static final TopicPartition PAID = new TopicPartition("paid", 0);

  private final TopicAdmin admin = mock();
  private final EventTopics records = mock();
  private final OrderEventListener listener = mock();
  private final MessageListenerContainer container = mock();
  private final TopicMonitor monitor = new TopicMonitor("paid", admin, records, listener);

  @BeforeEach
  void listenerRuns() {
    when(container.getGroupId()).thenReturn("group");
    when(container.isRunning()).thenReturn(true);
    when(container.getAssignedPartitions()).thenReturn(List.of(PAID));
  }

  /** Each character is the topic's id at one poll, and a dash is its absence. */
  @ParameterizedTest
  @CsvSource({
    "--AA, other, false, 0",
    "AA,   paid,  true,  0",
    "--AA, paid,  false, 1",
    "--AA, other, true,  1",
    "A--B, other, false, 1",
    "A-A,  other, false, 1",
    "-A-B, other, false, 1",
    "-AB,  other, false, 1"
  })
  void rewindsOnlyIfAnEarlierTopicMayHaveBeenRead(
      String ids, String topicWithOffsets, boolean wasAssigned, int rewinds) {
    when(admin.committed("group")).thenReturn(Map.of(new TopicPartition(topicWithOffsets, 0), 7L));
    when(listener.wasAssigned("paid")).thenReturn(wasAssigned);

    ids.chars().forEach(this::pollWithId);

    verify(listener, times(rewinds)).startRewinding("paid");
    verify(container, times(rewinds)).enforceRebalance();
  }

  @Test
  void readsNothingForACommitThatIsOnlyPending() {
    stalledAfter(2, 7, 7);
    stalledAfter(1, 7, 8);

    assertThat(stalledAfter(2, 8, 8)).isZero();
    verifyNoInteractions(records);
  }

  @Test
  void readsOffsetsWithoutRecordsOnce() {
    assertThat(stalledAfter(2, 7, 8)).isZero();
    assertThat(stalledAfter(5, 7, 8)).isZero();
    verify(records).hasRecords(eq(Map.of(PAID, 7L)), any());
  }

  @Test
  void unreadableOffsetsAreAStallUntilTheyProveEmpty() {
    when(records.hasRecords(any(), any())).thenThrow(new TimeoutException()).thenReturn(false);

    assertThat(stalledAfter(3, 7, 8)).isPositive();
    assertThat(stalledAfter(1, 7, 8)).isZero();
  }

  private Duration stalledAfter(int polls, long next, long end) {
    when(admin.nextOffsets(any(), any())).thenReturn(Map.of(PAID, next));
    when(admin.offsets(any(), any())).thenReturn(Map.of(PAID, end));
    for (int i = 0; i < polls; i++) {
      pollWithId('A');
    }
    return monitor.stalledFor();
  }

  private void pollWithId(int id) {
    var topic = new TopicDescription("paid", false, List.of(), Set.of(), new Uuid(id, id));
    when(admin.find("paid")).thenReturn(id == '-' ? Optional.empty() : Optional.of(topic));
    monitor.poll(container);
  }
}
