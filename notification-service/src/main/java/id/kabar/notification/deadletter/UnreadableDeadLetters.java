package id.kabar.notification.deadletter;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.KnownKinds;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.support.database.SqlFile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the record of a dead letter again that was not a valid event when it arrived. */
@Component
public class UnreadableDeadLetters {

  private static final String IDENTIFY = SqlFile.read(UnreadableDeadLetters.class, "identify.sql");
  private static final String MARK_STILL_UNREADABLE =
      SqlFile.read(UnreadableDeadLetters.class, "mark-still-unreadable.sql");

  private final JdbcClient jdbc;
  private final DeadLetterQueries queries;
  private final KnownKinds kinds;

  UnreadableDeadLetters(JdbcClient jdbc, DeadLetterQueries queries, KnownKinds kinds) {
    this.jdbc = jdbc;
    this.queries = queries;
    this.kinds = kinds;
  }

  /**
   * Assigns its event to a dead letter whose record has become readable, for example through a new
   * kind of email.
   *
   * @return false if the record is still unreadable, or its event already has a dead letter
   */
  public boolean identify(long id) {
    DeadLetterContent content = queries.content(id);
    try {
      if (assign(id, kinds.read(content.type(), content.payload()))) {
        return true;
      }
      recordFailure(id, "its event already has another dead letter");
    } catch (UnreadableRecord e) {
      recordFailure(id, e.reason());
    }
    return false;
  }

  private void recordFailure(long id, String detail) {
    jdbc.sql(MARK_STILL_UNREADABLE).param("id", id).param("detail", detail).update();
  }

  private boolean assign(long id, Envelope event) {
    return jdbc.sql(IDENTIFY)
        .param("id", id)
        .param("event", event.eventId())
        .param("order", event.orderId())
        .param("type", event.type())
        .param("sequence", StoredEvent.of(event.data()).sequence())
        .query(Boolean.class)
        .single();
  }
}
