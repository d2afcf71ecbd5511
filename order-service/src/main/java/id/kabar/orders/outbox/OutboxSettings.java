package id.kabar.orders.outbox;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * How events are taken.
 *
 * @param maxPayload the largest payload with its headers; keep it below the topic's
 *     max.message.bytes, 1 MB by default
 * @param wakeUp how the relays are notified of new events
 */
@ConfigurationProperties("outbox")
record OutboxSettings(
    @DefaultValue("900KB") DataSize maxPayload, @DefaultValue WakeUpSettings wakeUp) {

  OutboxSettings {
    if (maxPayload.toKilobytes() < 1) { // a payment's event has half of that
      throw new IllegalArgumentException("outbox.max-payload must be 1KB or more, such as 900KB");
    }
  }

  /**
   * Wake-up notifications for the relays. Without them, the next poll finds the events.
   *
   * @param enabled Whether to notify the relays after a commit.
   * @param maxInterval Maximum time between notifications under load; the wait grows from zero to
   *     this value as the share of busy database connections grows from 20% to 70%. Longer
   *     intervals make larger batches; 0s gives no wait. A lone payment never waits.
   * @param backoff Initial delay before reconnecting; doubles after each failure.
   * @param maxBackoff Maximum delay before reconnecting.
   */
  record WakeUpSettings(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("200ms") Duration maxInterval,
      @DefaultValue("100ms") Duration backoff,
      @DefaultValue("5s") Duration maxBackoff) {

    WakeUpSettings {
      if (maxInterval.isNegative() || !backoff.isPositive() || maxBackoff.compareTo(backoff) < 0) {
        throw new IllegalArgumentException(
            "outbox.wake-up: max-interval must not be negative, and backoff must be positive and at most max-backoff");
      }
    }
  }
}
