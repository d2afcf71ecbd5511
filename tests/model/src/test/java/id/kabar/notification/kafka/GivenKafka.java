package id.kabar.notification.kafka;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import id.kabar.model.SimulatedKafka;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

/** Connects the service to a simulated Kafka. */
public final class GivenKafka {

  private GivenKafka() {}

  /** Replacements for the beans that would connect to a broker, by name. */
  public static Map<String, Object> beansFor(SimulatedKafka kafka) {
    ConsumerProgress progress = mock(withSettings().stubOnly());
    when(progress.read())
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
    return Map.of(
        "listenerRegistry",
        new KafkaListenerEndpointRegistry(),
        "kafkaCheckpointCopy",
        kafka,
        "consumerProgress",
        progress,
        "topicRetentions",
        mock(TopicRetentions.class, withSettings().stubOnly()),
        "eventTopics",
        topics);
  }
}
