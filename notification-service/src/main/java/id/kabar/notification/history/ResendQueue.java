package id.kabar.notification.history;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.inbox.Inbox;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Enqueues the resends of operators. Both methods run in the caller's transaction. */
@Component
public class ResendQueue {

  /**
   * An email that was never sent is discarded, so that a redelivered event does not send it too.
   */
  private static final String RECORD =
      """
      with closed as (
          update dead_letter d
          set state = case (select state from processed_event where event_id = d.event_id)
                          when 'SENT' then 'RESOLVED' else 'DISCARDED'
                      end,
              settled_at = now()
          where id = any(cast(:supersedes as bigint[])) and state = 'OPEN'
          returning id, state
      ), audited as (
          insert into dead_letter_audit (operator, action, letter_id, count, reason)
          select :operator, case state when 'RESOLVED' then 'REPLAY' else 'DISCARD' end, id, 1, :reason
          from closed
      )
      insert into resend (event_id, order_id, operator, reason, recipient, original_id)
      values (:event, :order, :operator, :reason, :recipient, cast(:original as uuid))
      """;

  private final JdbcClient jdbc;
  private final Inbox inbox;

  ResendQueue(JdbcClient jdbc, Inbox inbox) {
    this.jdbc = jdbc;
    this.inbox = inbox;
  }

  /** Serializes all resends, so that their limits hold, and blocks replays for the order. */
  public void lock(UUID order) {
    jdbc.sql("select pg_advisory_xact_lock(hashtext('resend'))").query().singleRow();
    jdbc.sql("select id from dead_letter where order_id = ? order by id for update")
        .param(order)
        .query()
        .listOfRows();
  }

  public void resend(Resend resend) {
    Envelope event = resend.email().envelope();
    jdbc.sql(RECORD)
        .param("event", event.eventId())
        .param("order", event.orderId())
        .param("operator", resend.operator())
        .param("reason", resend.reason())
        .param("recipient", resend.recipient())
        .param("original", resend.original())
        .param("supersedes", resend.supersedes().toArray(Long[]::new))
        .update();
    inbox.enqueue(List.of(resend.email()));
  }
}
