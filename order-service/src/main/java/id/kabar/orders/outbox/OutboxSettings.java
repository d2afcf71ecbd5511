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
 * @param doorbell how the relay is told that there is work
 */
@ConfigurationProperties("outbox")
record OutboxSettings(
    @DefaultValue("900KB") DataSize maxPayload, @DefaultValue DoorbellSettings doorbell) {

  OutboxSettings {
    if (maxPayload.toKilobytes() < 1) { // a payment's event has half of that
      throw new IllegalArgumentException("outbox.max-payload must be 1KB or more, such as 900KB");
    }
  }

  /**
   * Wake-up notifications for the relays. Without them, the next poll finds the events.
   *
   * @param enabled Whether to notify the relays after a commit.
   * @param pause How long after a notification the next one waits for transactions that are about
   *     to commit.
   * @param maxInterval Maximum time between notifications under load. Longer intervals make larger
   *     batches; 0s gives the lowest latency. A lone payment never waits.
   * @param firstRetry Initial delay before reconnecting; doubles after each failure.
   * @param lastRetry Maximum delay before reconnecting.
   */
  record DoorbellSettings(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("4ms") Duration pause,
      @DefaultValue("100ms") Duration maxInterval,
      @DefaultValue("100ms") Duration firstRetry,
      @DefaultValue("5s") Duration lastRetry) {

    DoorbellSettings {
      if (pause.isNegative()
          || maxInterval.isNegative()
          || !firstRetry.isPositive()
          || lastRetry.compareTo(firstRetry) < 0) {
        throw new IllegalArgumentException(
            "outbox.wake-up: max-delay and max-interval must not be negative, and backoff must be positive and at most max-backoff");
      }
    }
  }
}
