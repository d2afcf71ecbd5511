package id.kabar.notification.kafka;

import id.kabar.notification.sending.state.LoopHealth;
import id.kabar.notification.store.DatabaseErrors;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.support.tasks.FailureStreak;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.core.annotation.Order;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;

/** Shows why a listener of this instance keeps failing to poll Kafka or to store its events. */
@Component
@Order(0) // before reconciliation, whose failure stops no email
public class ListenerFailures implements LoopHealth, Diagnostic {

  private final KafkaListenerEndpointRegistry listeners;
  private final PollFailures polls;
  private final Map<String, FailureStreak<RuntimeException>> storing = new ConcurrentHashMap<>();

  ListenerFailures(KafkaListenerEndpointRegistry listeners, PollFailures polls) {
    this.listeners = listeners;
    this.polls = polls;
  }

  FailureStreak<RuntimeException> storing(String listener) {
    return storing.computeIfAbsent(listener, _ -> new FailureStreak<>(System::nanoTime));
  }

  /** Omits the listener of the dead letter topic, for which no email waits. */
  @Override
  public List<String> failures() {
    return Stream.of(OrderEventListener.PAYMENTS, OrderEventListener.OTHER_EVENTS)
        .flatMap(listener -> failure(listener).stream())
        .toList();
  }

  @Override
  public String name() {
    return "listeners";
  }

  @Override
  public List<Finding> run() {
    return listeners.getListenerContainerIds().stream()
        .flatMap(listener -> failure(listener).stream())
        .map(failure -> Finding.error(failure, "Fix that cause, then check again in a minute."))
        .toList();
  }

  /** A container goes on running after one of its consumer threads has died. */
  static boolean hasStopped(MessageListenerContainer listener) {
    return !listener.isRunning() || !listener.isInExpectedState();
  }

  private Optional<String> failure(String listener) {
    var container = listeners.getListenerContainer(listener);
    if (container != null && hasStopped(container)) {
      return Optional.of("Listener " + listener + " has stopped. Read the log, then restart.");
    }
    return Optional.ofNullable(polls.persistent().get(listener))
        .or(() -> storing(listener).persistent().map(DatabaseErrors::explain))
        .map(cause -> "Listener " + listener + " keeps failing. " + cause);
  }
}
