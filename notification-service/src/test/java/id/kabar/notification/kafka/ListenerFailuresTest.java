package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;

class ListenerFailuresTest {

  private final MessageListenerContainer container = mock();
  private final KafkaListenerEndpointRegistry listeners = mock();
  private final ListenerFailures failures =
      new ListenerFailures(listeners, new PollFailures(new SimpleMeterRegistry()));

  @ParameterizedTest
  @CsvSource({"true, true, 0", "true, false, 1", "false, true, 1"})
  void listenerHasStoppedUnlessItRunsWithAllItsConsumers(
      boolean running, boolean consumersAsExpected, int reported) {
    when(listeners.getListenerContainer(OrderEventListener.PAYMENTS)).thenReturn(container);
    when(container.isRunning()).thenReturn(running);
    when(container.isInExpectedState()).thenReturn(consumersAsExpected);

    assertThat(failures.failures()).hasSize(reported).allMatch(it -> it.contains("has stopped"));
  }
}
