package id.kabar.notification.inbox;

import id.kabar.notification.ledger.KeyWindows;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Dead-letters the emails that are due during an outage that has outlasted the hold. */
@Component
public class Expiry {

  private static final String DEAD_LETTER_WAITING =
      """
      with due as materialized (
          select * from inbox
          where due_at <= now() and not reported
          order by due_at
          limit 500
          for update skip locked
      ), unclaimed as materialized (
          select i.*, p.state, p.attempts, p.claim_expires_at, p.unknown_since, p.unknown_provider,
                 p.state = 'SENDING' and p.unsent_claim is distinct from p.owner as interrupted
          from due i
          left join lateral (select * from processed_event where event_id = i.event_id for update) p on true
          where coalesce(p.state, 'UNSENT') = 'UNSENT'
             or p.claim_expires_at not between now() and now() + 2 * cast(:lifetime as interval)
      ), released as (
          insert into processed_event as e
              (event_id, order_id, state, attempts, first_failed_at, last_failed_at,
               type, sequence, follows, copy_of, paid_at, received_at)
          select event_id, order_id, 'UNSENT', 0, now(), now(), type, sequence, follows, copy_of, occurred_at, since
          from unclaimed
          on conflict (event_id) do update
          set state = 'UNSENT', owner = null, claim_expires_at = null, unsent_claim = null,
              first_failed_at = coalesce(e.first_failed_at, now()), last_failed_at = now()
          where e.event_id in (select event_id from unclaimed where state is not null)
          returning event_id, attempts, first_failed_at,
                    unknown_since <= now() - coalesce(
                        cast(cast(:keyWindows as json) ->> coalesce(unknown_provider, '') as interval), '0') as unsafe
      ), interrupted as (
          insert into attempt (event_id, number, at, cause, detail, provider, outcome_unknown)
          select event_id, attempts, greatest(unknown_since, claim_expires_at - cast(:lifetime as interval)),
                 'OUTCOME_UNKNOWN', 'the claim expired before a result was recorded',
                 split_part(unknown_provider, '@', 1), true
          from unclaimed
          where interrupted
          on conflict do nothing
      ), removed as (
          delete from inbox
          where event_id = any(array(select event_id from released))
          returning *
      )
      insert into dead_letter
          (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
           origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
      select 'event:' || event_id, event_id, order_id,
             case when unsafe then 'OUTCOME_UNKNOWN' else 'PROVIDER_UNAVAILABLE' end,
             'the provider was unavailable for longer than notification.outage.dead-letter-after', 'OPEN',
             attempts, first_failed_at, now(),
             origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers
      from removed
      join released using (event_id)
      on conflict (reference) do update
      set cause = excluded.cause, detail = excluded.detail, state = 'OPEN', attempts = excluded.attempts,
          last_failed_at = now(), dead_letter_partition = null, dead_letter_offset = null, settled_at = null
      returning cause
      """;

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final Map<String, String> parameters;

  Expiry(QueueStatements statements, QueueMetrics metrics, EmailProviders providers) {
    this.statements = statements;
    this.metrics = metrics;
    this.parameters =
        Map.of(
            "lifetime",
            providers.claimLifetime().toString(),
            "keyWindows",
            KeyWindows.of(providers));
  }

  /** Dead-letters one batch. Returns whether there may be more. */
  public boolean deadLetterWaiting() {
    List<Cause> causes =
        statements.query(
            DEAD_LETTER_WAITING, parameters, (row, _) -> Cause.valueOf(row.getString("cause")));
    if (causes.isEmpty()) {
      return false;
    }
    causes.forEach(cause -> metrics.deadLettered(cause, 1));
    metrics.finished();
    return true;
  }
}
