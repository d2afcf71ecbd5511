package id.kabar.notification.kafka;

import org.apache.kafka.clients.consumer.Consumer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.ListenerUtils;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.FixedBackOff;

/** Repeats a listener's failed call or poll every second, without limit. */
@Component
class ListenerErrorHandler extends DefaultErrorHandler {

  private static final long PAUSE_MILLIS = 1_000;

  private final PollFailures failures;

  ListenerErrorHandler(PollFailures failures) {
    super(new FixedBackOff(PAUSE_MILLIS, FixedBackOff.UNLIMITED_ATTEMPTS));
    this.failures = failures;
  }

  /** By default, the container logs a stack trace and polls again at once. */
  @Override
  public void handleOtherException(
      Exception failure,
      Consumer<?, ?> consumer,
      MessageListenerContainer container,
      boolean batchListener) {
    failures.add(container.getListenerId(), failure);
    try {
      ListenerUtils.stoppableSleep(container, PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
