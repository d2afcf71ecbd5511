package id.kabar.testservers;

import java.util.List;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** The JVM's Kafka broker. */
@TestConfiguration(proxyBeanMethods = false)
public class KafkaBroker {

  @Bean
  KafkaConnectionDetails kafkaDetails() {
    String bootstrapServers = TestKafka.shared().bootstrapServers();
    return () -> List.of(bootstrapServers);
  }
}
