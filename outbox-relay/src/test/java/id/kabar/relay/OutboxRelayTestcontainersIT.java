package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.test.annotation.DirtiesContext;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Read this first: a row in the outbox becomes a Kafka record. */
@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@Testcontainers(disabledWithoutDocker = true)
@DisabledIfSystemProperty(named = "kabar.test-servers", matches = "embedded")
@DirtiesContext
@Tag("slow")
class OutboxRelayTestcontainersIT {

  @Container @ServiceConnection
  static final PostgreSQLContainer postgres =
      new PostgreSQLContainer("postgres:18-alpine").withUsername("outbox_relay");

  @Container @ServiceConnection
  static final KafkaContainer kafka = new KafkaContainer("apache/kafka:4.2.2");

  @Test
  void publishesACommittedEvent(
      @Autowired JdbcClient jdbc, @Autowired ConsumerFactory<String, String> consumers)
      throws Exception {
    jdbc.sql(Files.readString(Path.of("../docs/outbox-schema.sql"))).update();

    jdbc.sql(
            """
            insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
            values ('Order', 'order-1', 'OrderPaid', '{}')
            """)
        .update();

    try (var consumer = consumers.createConsumer("test", null)) {
      consumer.subscribe(List.of("order.paid"));
      assertThat(consumer.poll(Duration.ofMinutes(1)))
          .extracting(ConsumerRecord::key)
          .containsExactly("order-1");
    }
  }
}
