package id.kabar.notification.reconciliation;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import id.kabar.notification.kafka.EventTopics;
import id.kabar.notification.kafka.KafkaOffsets;
import id.kabar.notification.kafka.PartitionProgress;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.model.SimulatedKafka;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.springframework.beans.factory.BeanFactory;

/** The periodic tasks of reconciliation, which a test runs one at a time on its own thread. */
public final class GivenReconciliation {

  private final BeanFactory service;

  public GivenReconciliation(BeanFactory service) {
    this.service = service;
  }

  /** The beans that would connect to Kafka, by name. */
  public static Map<String, Object> beansFor(SimulatedKafka kafka) {
    KafkaOffsets offsets = mock(withSettings().stubOnly());
    when(offsets.readCheckpoint()).then(_ -> kafka.checkpoint());
    doAnswer(
            call -> {
              kafka.checkpoint(call.getArgument(0));
              return null;
            })
        .when(offsets)
        .writeCheckpoint(anyLong());
    when(offsets.progress())
        .then(
            _ ->
                Map.of(
                    new TopicPartition("events", 0),
                    new PartitionProgress(kafka.committed(), kafka.end(), false)));
    EventTopics topics = mock(withSettings().stubOnly());
    doAnswer(
            call -> {
              call.<EventTopics.Reader>getArgument(1).accept(kafka.since(call.getArgument(0)));
              return null;
            })
        .when(topics)
        .read(any(), any());
    return Map.of("kafkaOffsets", offsets, "eventTopics", topics);
  }

  public void start() {
    service.getBean(LedgerCheckpoints.class).enable();
  }

  public void verify() {
    service.getBean(LedgerVerifier.class).verify();
  }

  public void copyCheckpoint() {
    service.getBean(LedgerCheckpoints.class).advanceIfPending();
    service.getBean(LedgerVerifier.class).copyCheckpoint();
  }

  public void reconcile() {
    service.getBean(Reconciler.class).run();
  }
}
