package id.kabar.relay.publish;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.outbox.Watermarks;
import id.kabar.relay.wakeup.WakeUp;
import id.kabar.relay.wakeup.WakeUpListener;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.ProducerFactory;

/** Creates the workers and what they share. */
@Configuration(proxyBeanMethods = false)
class PublishConfiguration {

  @Bean
  Availability database() {
    return new Availability("PostgreSQL", Clock.systemUTC(), System::nanoTime);
  }

  @Bean
  RelayMetrics relayMetrics(MeterRegistry meters) {
    return new RelayMetrics(meters, System::nanoTime);
  }

  @Bean
  Watermarks watermarks() {
    return new Watermarks(Duration.ofMillis(150));
  }

  @Bean
  KafkaClients kafkaClients(
      ProducerFactory<?, ?> producers,
      KafkaAdmin admin,
      KafkaConnectionDetails connection,
      RelaySettings settings) {
    return new KafkaClients(
        producers.getConfigurationProperties(),
        admin.getConfigurationProperties(),
        settings,
        () -> connection.getProducer().getSslBundle());
  }

  @Bean
  Broker broker(RelaySettings settings, KafkaClients clients, JdbcClient jdbc) {
    return new Broker(
        settings,
        clients::admin,
        new Availability("Kafka", Clock.systemUTC(), System::nanoTime),
        () ->
            jdbc.sql("select exists (select from outbox_bucket where paused_at is not null)")
                .query(Boolean.class)
                .single());
  }

  @Bean
  RelayWorkers relayWorkers(
      RelaySettings settings,
      JdbcConnectionDetails connection,
      KafkaClients clients,
      Broker broker,
      Availability database,
      Watermarks watermarks,
      WakeUp wakeUp,
      WakeUpListener listener,
      RelayMetrics metrics) {
    EventRecords records = new EventRecords(settings, broker::failureOf);
    AtomicBoolean markingFailed = new AtomicBoolean();
    String relay = UUID.randomUUID().toString().substring(0, 8);
    Stream<Worker> workers =
        Stream.generate(
            () ->
                new Worker(
                    settings.poll(),
                    () -> Outbox.open(connection, settings.timeouts(), relay, watermarks),
                    new OutboxRelay(
                        new Publisher(clients::producer, records, settings.timeouts().batch()),
                        broker,
                        metrics,
                        settings,
                        markingFailed),
                    broker,
                    database,
                    wakeUp,
                    listener,
                    metrics));
    return new RelayWorkers(
        workers.limit(settings.workers()).toList(), wakeUp, listener, settings.timeouts().stop());
  }
}
