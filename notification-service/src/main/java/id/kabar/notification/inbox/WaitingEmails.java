package id.kabar.notification.inbox;

import id.kabar.notification.store.QueueStatements;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.stereotype.Component;

/** Lists and discards emails in the inbox on behalf of operators. */
@Component
public class WaitingEmails {

  private static final String LIST =
      """
      select i.*, coalesce(p.attempts, 0) as attempts, p.last_failure,
             coalesce(p.claim_expires_at > now(), false) as sending
      from (select event_id, order_id, type, since, due_at as next_attempt_at
            from inbox
            order by arrived
            limit :limit) i
      left join lateral (select * from processed_event where event_id = i.event_id offset 0) p on true
      order by i.since
      """;

  /**
   * Revokes a claim that has not reached a provider. The discarded dead letter keeps the event from
   * being enqueued again.
   */
  private static final String DISCARD =
      """
      with waiting as materialized (
          select * from inbox where event_id = :event for update
      ), released as (
          insert into processed_event as e
              (event_id, order_id, state, attempts, first_failed_at, last_failed_at,
               type, sequence, copy_of, paid_at, received_at)
          select event_id, order_id, 'UNSENT', 0, now(), now(), type, sequence, copy_of, occurred_at, since
          from waiting
          on conflict (event_id) do update
          set state = 'UNSENT', owner = null, claim_expires_at = null, unsent_claim = null,
              first_failed_at = coalesce(e.first_failed_at, now()), last_failed_at = now()
          where e.state = 'UNSENT' or e.unsent_claim = e.owner or e.claim_expires_at < now()
          returning event_id, attempts, first_failed_at
      ), removed as (
          delete from inbox
          where event_id = (select event_id from released)
      ), discarded as (
          insert into dead_letter
              (reference, event_id, order_id, cause, detail, state, settled_at, attempts, first_failed_at, last_failed_at,
               origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
          select 'event:' || event_id, event_id, order_id, 'WITHDRAWN', 'discarded while it was waiting',
                 'DISCARDED', now(), attempts, first_failed_at, now(),
                 origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers
          from waiting
          join released using (event_id)
          on conflict (reference) do update
          set state = 'DISCARDED', settled_at = now()
          returning id
      ), audited as (
          insert into dead_letter_audit (operator, action, letter_id, count, reason)
          select :operator, 'DISCARD', id, 1, :reason
          from discarded
      )
      select case when exists (select from discarded) then 'DISCARDED'
                  when exists (select from waiting) then 'IN_FLIGHT'
                  else 'NOT_WAITING'
             end
      """;

  private final QueueStatements statements;

  WaitingEmails(QueueStatements statements) {
    this.statements = statements;
  }

  /** Returns the oldest first. */
  public List<WaitingEmail> list(int limit) {
    return statements.query(
        LIST, Map.of("limit", limit), new SimplePropertyRowMapper<>(WaitingEmail.class));
  }

  /** Removes an email from the inbox permanently, and audits that. */
  public DiscardOutcome discard(UUID eventId, String operator, String reason) {
    Map<String, Object> parameters =
        Map.of("event", eventId, "operator", operator, "reason", reason);
    try {
      return tryDiscard(parameters);
    } catch (PessimisticLockingFailureException deadlock) {
      // A result being recorded locks the same two rows in the opposite order, and has now won.
      return tryDiscard(parameters);
    }
  }

  private DiscardOutcome tryDiscard(Map<String, Object> parameters) {
    return statements
        .query(DISCARD, parameters, (row, _) -> DiscardOutcome.valueOf(row.getString(1)))
        .getFirst();
  }
}
