package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithShortTimeouts;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.Lifecycle;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;

/**
 * An instance is stuck when work is due and none is finished, however long emails wait for other
 * reasons. Its readiness and the alert NotificationsStuck go by the same figure.
 */
@Tag("slow")
class ReadinessIT extends ServiceWithShortTimeouts {

  @Autowired KafkaListenerEndpointRegistry listeners;
  @Autowired MeterRegistry meters;
  @Autowired ListenersHealth indicator;
  @Autowired ConsumerProgress consumers;
  @Autowired Topics topics;

  @Autowired
  @Qualifier("sendLoop")
  Lifecycle sender;

  @Test
  void anEmailThatWaitsForItsNextAttemptIsNotStuck() {
    List<UUID> events = waitingForAnHour(1);
    jdbc.sql("update inbox set due_at = now() + interval '1 hour'").update();
    eventually().until(this::isCounted);
    activateSending();

    eventually().until(() -> stuck() == 0 && health("readiness") == 200);

    jdbc.sql("update inbox set due_at = now()").update();
    events.forEach(this::awaitSent);
  }

  /** A busy machine may really send nothing for the stall timeout. Only that permits a 503. */
  @Test
  void aBacklogIsNotStuckWhileItsEmailsAreSent() {
    PROVIDER.acceptsAfter(Duration.ofMillis(500));
    List<UUID> events = waitingForAnHour(100);
    eventually().until(this::isCounted);
    eventually()
        .until(() -> consumers.read().values().stream().allMatch(it -> it.next() >= it.end()));
    eventually().until(topics::unread, Duration::isZero);
    Instant suspended = Instant.now();
    indicator.sample();
    activateSending();

    var lastSeenWaiting = new TreeMap<Integer, Instant>();
    eventually()
        .until(
            () -> {
              Instant now = Instant.now();
              int waiting = events.size() - sentOf(events);
              lastSeenWaiting.put(waiting, now);
              // Skips the latest result, which the service counts only after its commit.
              Instant progress =
                  lastSeenWaiting.values().stream().skip(2).findFirst().orElse(suspended);
              if (health("readiness") != 200) {
                assertThat(Duration.between(progress, Instant.now()))
                    .as("time without progress")
                    .isGreaterThanOrEqualTo(settings.listener().stallTimeout());
              }
              return waiting == 0;
            });
  }

  @Test
  void dueEmailThatIsNotSentIsStuck() {
    sender.stop();
    UUID event = records().paid();
    try {
      eventually().until(() -> health("readiness") == 503);
      assertThat(eventually().until(this::stuck, Double::isFinite)).isGreaterThanOrEqualTo(3);
    } finally {
      sender.start();
    }
    awaitSent(event);
    eventually().until(() -> health("readiness") == 200);
  }

  @Test
  void unreadEventsAreStuck() {
    awaitSent(records().paid());
    MessageListenerContainer listener = listeners.getListenerContainer("order-paid");
    listener.stop();
    UUID event = records().paid();
    try {
      assertThat(health("readiness")).isEqualTo(503);
      eventually().until(() -> stuck() >= 3);
    } finally {
      listener.start();
    }
    awaitSent(event);
    eventually().until(() -> health("readiness") == 200);
  }

  /** Emails that were held back for an hour, and still are. */
  private List<UUID> waitingForAnHour(int count) {
    suspendSending();
    List<UUID> events = pay(count);
    String hourAgo = "now() - interval '1 hour'";
    String sql =
        "update inbox set since = %1$s, due_at = %1$s where event_id = ?".formatted(hourAgo);
    for (UUID event : events) {
      eventually().until(() -> jdbc.sql(sql).param(event).update() == 1);
    }
    return events;
  }

  private int sentOf(List<UUID> events) {
    return jdbc.sql(
            "select count(*) from processed_event where state = 'SENT' and event_id in (:events)")
        .param("events", events)
        .query(Integer.class)
        .single();
  }

  private boolean isCounted() {
    return meters.get("notification.oldest_waiting").gauge().value() >= 3_600;
  }

  private double stuck() {
    return meters.get("notification.stuck").gauge().value();
  }
}
