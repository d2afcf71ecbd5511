package id.kabar.model;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/** Moves events from the real outbox to Kafka, and records which email each one stands for. */
final class SimulatedRelay {

  private record Event(
      UUID id,
      String aggregateId,
      String eventType,
      String payload,
      String headers,
      Instant createdAt) {}

  private final JdbcClient orders;
  private final SimulatedKafka kafka;
  private final Clock clock;
  private final Map<UUID, EmailName> emails = new LinkedHashMap<>();

  private final Map<EmailName, Instant> firstEvents = new HashMap<>();
  private volatile Runnable onWakeUp = () -> {};

  boolean running = true;

  SimulatedRelay(JdbcClient orders, SimulatedKafka kafka, Clock clock) {
    this.orders = orders;
    this.kafka = kafka;
    this.clock = clock;
  }

  void reset() {
    emails.clear();
    firstEvents.clear();
    running = true;
  }

  /** Replaces the bean that order-service calls after it has committed an event. */
  Object wakeUpNotifier() {
    return mock(
        ClassUtils.resolveClassName("id.kabar.orders.outbox.WakeUpNotifier", null),
        withSettings()
            .stubOnly()
            .defaultAnswer(
                call -> {
                  if (call.getMethod().getName().equals("committed")) {
                    onWakeUp.run();
                  }
                  return null;
                }));
  }

  /** Runs the work, and suspends it for the interruption whenever it has committed an event. */
  void interleave(Runnable work, Runnable interruption) {
    List<CompletableFuture<Void>> results = new ArrayList<>();
    onWakeUp =
        () -> {
          // On another thread, because this one is still bound to its transaction.
          results.add(CompletableFuture.runAsync(interruption));
          results.getLast().join();
        };
    try {
      work.run();
    } finally {
      onWakeUp = () -> {};
    }
    results.forEach(CompletableFuture::join); // the work may have caught their failures
  }

  void publish() {
    for (Event event :
        orders.sql("select * from outbox_event order by position").query(Event.class).list()) {
      EmailName email =
          emails.computeIfAbsent(
              event.id(), _ -> EmailName.ofEvent(event.eventType(), event.payload()));
      firstEvents.putIfAbsent(email, event.createdAt());
      if (running) {
        kafka.publish(
            event.id(), event.aggregateId(), event.payload(), headersOf(event), clock.instant());
        orders.sql("delete from outbox_event where id = ?").param(event.id()).update();
      }
    }
  }

  private static Map<String, String> headersOf(Event event) {
    Map<String, String> headers = new TreeMap<>();
    headers.put("ce_id", event.id().toString());
    headers.put("ce_time", event.createdAt().toString());
    JsonMapper.shared()
        .readTree(event.headers())
        .forEachEntry((name, value) -> headers.put(name, value.asString()));
    return headers;
  }

  /** Every event that was ever in the outbox, by id. */
  Map<UUID, EmailName> emails() {
    return emails;
  }

  List<UUID> unpublished() {
    return orders.sql("select id from outbox_event").query(UUID.class).list();
  }

  /** {@link Instant#MAX} if it has none. */
  Instant firstEventAt(EmailName email) {
    return firstEvents.getOrDefault(email, Instant.MAX);
  }

  /** After a restore, an email can have several. */
  List<UUID> eventsOf(EmailName email) {
    return emails.keySet().stream().filter(id -> emails.get(id).equals(email)).toList();
  }
}
