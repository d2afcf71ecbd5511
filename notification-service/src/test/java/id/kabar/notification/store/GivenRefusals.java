package id.kabar.notification.store;

import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Emails that wait after a shared refusal, for services without a mail server. */
public final class GivenRefusals {

  private GivenRefusals() {}

  /** Returns the id of an email that is due in half an hour. */
  public static UUID markedNow(JdbcClient jdbc) {
    UUID event = UUID.randomUUID();
    jdbc.sql(
            """
        insert into processed_event (event_id, order_id, state, attempts) values (:id, :id, 'UNSENT', 1);
        insert into failed_call (event_id, at, blames_recipient, signature_since, shared_at) values (:id, now(), false, now(), now());
        insert into inbox (event_id, order_id, since, due_at, payload, headers)
        values (:id, :id, now(), now() + interval '30 minutes', '{}', '[]')
        """)
        .param("id", event)
        .update();
    return event;
  }

  /** The same for an email that is in the inbox. */
  public static void mark(JdbcClient jdbc, UUID event) {
    jdbc.sql(
            """
        update inbox set due_at = now() + interval '30 minutes' where event_id = :id and add_waiting_to_ledger(event_id);
        update processed_event set attempts = 1, last_failure = '550 Denied', first_failed_at = now(), last_failed_at = now()
        where event_id = :id;
        insert into failed_call (event_id, at, blames_recipient, signature_since, shared_at) values (:id, now(), false, now(), now())
        """)
        .param("id", event)
        .update();
  }
}
