package id.kabar.orders.outbox;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Reports why an event is still in the outbox, or that it was discarded there. */
@Repository
public class WaitingEvents {

  /**
   * An event that the relay has not published yet.
   *
   * @param waitsFor completes the sentence "It waits for …"
   * @param until when it is tried again; null if that is not known
   */
  public record Event(UUID id, String type, String waitsFor, @Nullable Instant until) {}

  /** An event that an operator removed from the outbox before it was published. */
  public record Discarded(UUID id, String type) {}

  private final JdbcClient jdbc;

  WaitingEvents(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  public List<Discarded> discarded(UUID aggregateId) {
    return jdbc.sql(OutboxSql.DISCARDED).param("order", aggregateId).query(Discarded.class).list();
  }

  /** The aggregate's unpublished events, oldest first. */
  public List<Event> find(String aggregateId) {
    return jdbc.sql(OutboxSql.WAITING).param("aggregate", aggregateId).query(Event.class).list();
  }
}
