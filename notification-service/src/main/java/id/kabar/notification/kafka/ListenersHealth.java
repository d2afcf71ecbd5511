package id.kabar.notification.kafka;

import id.kabar.notification.inbox.Backlog;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.QueueMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.dao.DataAccessException;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Down when a listener has stopped or its polls keep failing, or when due emails or unread records
 * make no progress. A backlog or a provider outage does not count, because a restart would not
 * help. An instance without partitions is healthy: there may be more instances than partitions.
 */
@Component("listeners")
class ListenersHealth implements HealthIndicator {

  private final KafkaListenerEndpointRegistry listeners;
  private final PollFailures pollFailures;
  private final Inbox inbox;
  private final QueueMetrics metrics;
  private final Topics topics;
  private final SendingState sending;
  private final Duration bound;
  private final Clock clock;
  private volatile @Nullable Backlog waiting;

  /** When sending was last seen suspended. */
  private volatile Instant held = Instant.EPOCH;

  ListenersHealth(
      KafkaListenerEndpointRegistry listeners,
      PollFailures pollFailures,
      Inbox inbox,
      QueueMetrics metrics,
      Topics topics,
      SendingState sending,
      NotificationSettings settings,
      Clock clock,
      MeterRegistry meters) {
    this.listeners = listeners;
    this.pollFailures = pollFailures;
    this.inbox = inbox;
    this.metrics = metrics;
    this.topics = topics;
    this.sending = sending;
    this.bound = settings.listener().stallTimeout();
    this.clock = clock;
    Gauge.builder("notification.waiting", () -> waiting == null ? Double.NaN : waiting.emails())
        .description("Emails in the inbox")
        .register(meters);
    Gauge.builder(
            "notification.oldest_waiting",
            () -> waiting == null ? Double.NaN : waiting.oldest().toMillis() / 1_000.0)
        .description("Age of the oldest email in the inbox")
        .baseUnit("seconds")
        .register(meters);
    Gauge.builder(
            "notification.stuck",
            () ->
                waiting == null || !topics.unreadIsKnown()
                    ? Double.NaN
                    : stuck().toMillis() / 1_000.0)
        .description(
            "How long emails or events have been due without one being finished; NaN if database or"
                + " Kafka is unavailable")
        .baseUnit("seconds")
        .register(meters);
  }

  /** Samples periodically, so that a health request runs no query. */
  @Scheduled(fixedDelayString = "${notification.listener.check-interval:10s}")
  void sample() {
    if (sending.status().reason() != null) {
      held = clock.instant();
    }
    try {
      waiting = inbox.backlog();
    } catch (DataAccessException e) {
      waiting = null; // reported as NaN rather than as a stale value
      throw e;
    }
  }

  private Duration stuck() {
    Duration emails = stuckEmails();
    Duration events = topics.unread();
    return emails.compareTo(events) > 0 ? emails : events;
  }

  private Duration stuckEmails() {
    Backlog known = waiting;
    if (known == null || sending.status().reason() != null) {
      return Duration.ZERO;
    }
    Instant finished = metrics.lastFinished();
    Duration idle = Duration.between(finished.isAfter(held) ? finished : held, clock.instant());
    return idle.compareTo(known.overdue()) < 0 ? idle : known.overdue();
  }

  @Override
  public Health health() {
    Collection<MessageListenerContainer> containers = listeners.getListenerContainers();
    List<String> stopped =
        containers.stream()
            .filter(ListenerFailures::hasStopped)
            .map(MessageListenerContainer::getListenerId)
            .toList();
    Backlog known = waiting;
    SendingStatus now = sending.status();
    Duration stuck = stuck();
    boolean tooLong = stuck.compareTo(bound) >= 0;
    Map<String, String> failing = pollFailures.persistent();
    Health.Builder health =
        stopped.isEmpty() && failing.isEmpty() && !tooLong ? Health.up() : Health.down();
    if (!stopped.isEmpty()) {
      health.withDetail("stopped", stopped);
    }
    if (!failing.isEmpty()) {
      health.withDetail("failing", failing);
    }
    if (now.reason() != null) {
      health.withDetail("paused", now.reason() + " since " + now.since());
    }
    if (tooLong) {
      health.withDetail(
          "reason",
          "events have waited for " + stuck.toSeconds() + " s without one being finished");
    }
    if (known != null) {
      health.withDetail("waiting", known.emails());
      health.withDetail("oldestWaitingSeconds", known.oldest().toSeconds());
    }
    return health
        .withDetail(
            "partitions",
            containers.stream()
                .map(MessageListenerContainer::getAssignedPartitions)
                .mapToInt(partitions -> partitions == null ? 0 : partitions.size())
                .sum())
        .withDetail("lastFinished", metrics.lastFinished().toString())
        .build();
  }
}
