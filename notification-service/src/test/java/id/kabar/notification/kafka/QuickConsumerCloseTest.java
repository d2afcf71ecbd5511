package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

class QuickConsumerCloseTest {

  private final List<Duration> closeTimeouts = new ArrayList<>();
  private final Consumer<String, String> consumer = customizedConsumer();

  @Test
  void closeGetsAShortTimeout() {
    consumer.close();

    assertThat(closeTimeouts).containsExactly(Duration.ofMillis(200));
  }

  @Test
  void callersOwnTimeoutIsKept() {
    consumer.close(CloseOptions.timeout(Duration.ofSeconds(7)));

    assertThat(closeTimeouts).containsExactly(Duration.ofSeconds(7));
  }

  @Test
  void wakeUpStillEndsAPoll() {
    consumer.wakeup();

    assertThatExceptionOfType(WakeupException.class).isThrownBy(() -> consumer.poll(Duration.ZERO));
  }

  private Consumer<String, String> customizedConsumer() {
    var factory = new DefaultKafkaConsumerFactory<String, String>(Map.of());
    new QuickConsumerClose().customize(factory);
    Consumer<String, String> recording =
        new MockConsumer<>("earliest") {
          @Override
          public void close(CloseOptions options) {
            closeTimeouts.add(options.timeout().orElseThrow());
          }
        };
    return factory.getPostProcessors().getFirst().apply(recording);
  }
}
