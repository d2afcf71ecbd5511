package id.kabar.orders.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.logging.Story;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.json.JsonMapper;

/**
 * Appends events to the transaction that is going on; they exist when, and only when, it commits.
 */
@Component
public class Outbox {

  private static final String TRACEPARENT = "traceparent";

  /**
   * What happened to an aggregate.
   *
   * @param id the only identity for deduplication
   * @param aggregateId the key in Kafka; events of one aggregate arrive in the order of their
   *     commits, as long as their writers hold a lock on the aggregate's row
   * @param type decides the topic
   * @param payload JSON, kept and sent byte for byte
   * @param headers travel beside the payload
   */
  public record Event(
      UUID id,
      String aggregateType,
      String aggregateId,
      String type,
      String payload,
      Map<String, String> headers) {

    public Event withHeaders(Map<String, String> added) {
      Map<String, String> all = new HashMap<>(headers);
      all.putAll(added);
      return new Event(id, aggregateType, aggregateId, type, payload, all);
    }

    /** Without the payload, which may hold what no log should. */
    @Override
    public String toString() {
      return "%s %s of %s %s".formatted(type, id, aggregateType, aggregateId);
    }
  }

  private final NamedParameterJdbcTemplate jdbc;
  private final JsonMapper json;
  private final WakeUpNotifier wakeUps;
  private final Tracer tracer;
  private final Propagator propagator;
  private final MeterRegistry metrics;
  private final OutboxSettings settings;

  Outbox(
      NamedParameterJdbcTemplate jdbc,
      JsonMapper json,
      WakeUpNotifier wakeUps,
      Tracer tracer,
      Propagator propagator,
      MeterRegistry metrics,
      OutboxSettings settings) {
    this.jdbc = jdbc;
    this.json = json;
    this.wakeUps = wakeUps;
    this.tracer = tracer;
    this.propagator = propagator;
    this.metrics = metrics;
    this.settings = settings;
  }

  /**
   * Inserts the events in the caller's transaction, in this order and as one batch. Each has the
   * current trace in its {@code traceparent} header. The relays can publish them only after that
   * transaction commits.
   *
   * @throws EventTooLarge if a payload and its headers together exceed {@code outbox.max-payload}
   * @throws org.springframework.transaction.IllegalTransactionStateException if no transaction is
   *     active, because the event must commit together with the change that it describes
   */
  @Transactional(propagation = Propagation.MANDATORY)
  public void append(List<Event> events) {
    if (events.isEmpty()) {
      return;
    }
    jdbc.batchUpdate(
        OutboxSql.APPEND, events.stream().map(this::rowOf).toArray(SqlParameterSource[]::new));
    if (Story.isEnabled()) {
      events.forEach(
          it -> Story.log(it.aggregateId(), it.id(), "Recorded " + it.type() + " in the outbox"));
    }
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            wakeUps.committed();
            events.forEach(it -> metrics.counter("outbox.appended", "type", it.type()).increment());
          }
        });
  }

  private SqlParameterSource rowOf(Event event) {
    String headers = json.writeValueAsString(withTrace(event.headers()));
    requireRoomFor((long) event.payload().getBytes(UTF_8).length + headers.getBytes(UTF_8).length);
    return new MapSqlParameterSource()
        .addValue("id", event.id())
        .addValue("aggregateType", event.aggregateType())
        .addValue("aggregateId", event.aggregateId())
        .addValue("type", event.type())
        .addValue("payload", event.payload())
        .addValue("headers", headers);
  }

  /** Writers that wait for a core count as busy connections, so that the relays' batches grow. */
  public void setWaitingWriters(int count) {
    wakeUps.setWaitingWriters(count);
  }

  /** Throws {@link EventTooLarge} if an event of this size, with its headers, would be rejected. */
  public void requireRoomFor(long bytes) {
    if (bytes > settings.maxPayload().toBytes()) {
      throw new EventTooLarge(bytes, settings.maxPayload());
    }
  }

  private Map<String, String> withTrace(Map<String, String> headers) {
    Map<String, String> all = new TreeMap<>(headers);
    Span span = tracer.currentSpan();
    if (span != null) {
      Map<String, String> fields = new HashMap<>();
      propagator.inject(span.context(), fields, (carrier, name, value) -> fields.put(name, value));
      // Neither tracestate nor baggage: those are the client's words, and may be anything.
      String traceparent = fields.get(TRACEPARENT);
      if (traceparent != null) {
        all.put(TRACEPARENT, traceparent);
      }
    }
    return all;
  }
}
