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
}
