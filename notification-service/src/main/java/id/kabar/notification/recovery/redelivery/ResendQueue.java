package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.inbox.Inbox;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Enqueues the resends of operators, in the caller's transaction. */
@Component
class ResendQueue {

  private static final String RECORD = SqlFile.read(ResendQueue.class, "record-resend.sql");

  private final JdbcClient jdbc;
  private final Inbox inbox;

  ResendQueue(JdbcClient jdbc, Inbox inbox) {
    this.jdbc = jdbc;
    this.inbox = inbox;
  }

  void resend(Resend resend) {
    Envelope event = resend.email().envelope();
    jdbc.sql(RECORD)
        .param("event", event.eventId())
        .param("order", event.orderId())
        .param("operator", resend.operator())
        .param("reason", resend.reason())
        .param("recipient", resend.recipient())
        .param("redirected", resend.redirected())
        .param("original", resend.original())
        .param("supersedes", resend.supersedes().toArray(Long[]::new))
        .query()
        .singleRow();
    Story.log(event.orderId(), event.eventId(), "Recorded a resend under a new event id");
    inbox.enqueue(List.of(resend.email()));
  }
}
