package id.kabar.notification.store;

/** The statements by which {@link Inbox} notes what became of emails. */
final class ResultSql {

  /**
   * That the provider has accepted an email is true whoever holds the claim by now: another
   * instance may have taken it over, and finds the email sent.
   */
  static final String SENT =
      """
      with sent as (
          update processed_event e
          set state = 'SENT',
              owner = null,
              claim_expires_at = null,
              unknown_since = null,
              provider_message_id = r.message_id,
              sent_at = now() - r.ago,
              paid_at = r.paid_at,
              received_at = i.since,
              origin_partition = i.origin_partition,
              origin_offset = i.origin_offset,
              origin_at = i.origin_at
          from json_to_recordset(cast(:results as json))
              as r (event_id uuid, message_id text, paid_at timestamptz, ago interval)
          left join inbox i on i.event_id = r.event_id
          where e.event_id = r.event_id
            and e.state <> 'SENT'
          returning e.event_id
      ), gone as (
          delete from inbox i
          using sent
          where i.event_id = sent.event_id
      )
      update dead_letter d
      set state = 'RESOLVED', settled_at = now()
      from sent
      where d.event_id = sent.event_id
        and d.state in ('OPEN', 'REPLAYED')
      returning d.cause
      """;

  /** Moves emails from the inbox to the dead letters; {@code failed} says why. */
  private static final String FAILED_FOR_GOOD =
      """
      opened as (
          insert into dead_letter as d
              (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
               origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
          select 'event:' || i.event_id, i.event_id, i.order_id, f.cause, f.detail, 'OPEN',
                 f.attempts, f.first_failed_at, f.last_failed_at,
                 i.origin_topic, i.origin_partition, i.origin_offset, i.origin_at, i.record_key, i.payload, i.headers
          from failed f
          join inbox i on i.event_id = f.event_id
          on conflict (reference) do update
          set cause = excluded.cause,
              detail = excluded.detail,
              state = 'OPEN',
              attempts = excluded.attempts,
              last_failed_at = excluded.last_failed_at,
              dead_letter_partition = null,
              dead_letter_offset = null,
              settled_at = null
      ), gone as (
          delete from inbox i
          using failed f
          where i.event_id = f.event_id
      )
      select cause from failed
      """;

  /**
   * What another instance has taken over is left to it. Of one event's failures the latest 100 are
   * kept: an outage may repeat one for days.
   */
  static final String NOT_SENT =
      """
      with released as (
          update processed_event e
          set state = 'UNSENT',
              owner = null,
              claim_expires_at = null,
              attempts = e.attempts - case when r.attempt is null then 1 else 0 end,
              unknown_since =
                  case when r.attempt ->> 'outcome_unknown' = 'true' then e.unknown_since else r.unknown_before end,
              last_failure = coalesce(r.attempt ->> 'detail', e.last_failure),
              first_failed_at = case when r.attempt is null then e.first_failed_at else coalesce(e.first_failed_at, now()) end,
              last_failed_at = case when r.attempt is null then e.last_failed_at else now() end
          from json_to_recordset(cast(:results as json)) as r (
              event_id uuid, claim text, unknown_before timestamptz, failures integer, for_good boolean,
              delay interval, attempt json)
          where e.event_id = r.event_id
            and e.state = 'SENDING'
            and e.owner = r.claim
          returning e.event_id, e.attempts, e.first_failed_at, e.last_failed_at, r.attempt ->> 'cause' as cause,
                    r.attempt ->> 'detail' as detail, r.attempt, r.failures, r.for_good, r.delay
      ), noted as (
          insert into attempt (event_id, number, at, cause, detail, provider_status, outcome_unknown)
          select event_id, attempts, last_failed_at, cause, detail,
                 cast(attempt ->> 'provider_status' as integer), cast(attempt ->> 'outcome_unknown' as boolean)
          from released
          where cause is not null
          on conflict do nothing
      ), forgotten as (
          delete from attempt a
          using released r
          where a.event_id = r.event_id
            and a.number <= r.attempts - 100
      ), again as (
          update inbox i
          set due_at = now() + r.delay, failures = r.failures
          from released r
          where i.event_id = r.event_id
            and not r.for_good
      ), failed as (
          select * from released
          where for_good
      ),
      """
          + FAILED_FOR_GOOD;

  /**
   * Emails that are due while the gate is shut. Of an attempt whose claim has expired nobody knows
   * the outcome: its email is sent again by itself only if the provider still remembers the key.
   */
  static final String GIVE_UP =
      """
      with due as (
          select event_id, order_id
          from inbox
          where due_at <= now()
            and not reported
          order by due_at
          limit 1000
          for update skip locked
      ), claimed as (
          insert into processed_event as e (event_id, order_id, state, attempts, first_failed_at, last_failed_at)
          select event_id, order_id, 'UNSENT', 0, now(), now()
          from due
          on conflict (event_id) do update
          set state = 'UNSENT',
              owner = null,
              claim_expires_at = null,
              first_failed_at = coalesce(e.first_failed_at, now()),
              last_failed_at = now()
          where %s
          returning e.*, old.state as was, old.attempts as made,
                    old.claim_expires_at - cast(:lifetime as interval) as begun
      ), %s, failed as (
          select *,
                 case when unknown_since <= now() - cast(:keyWindow as interval) then 'OUTCOME_UNKNOWN'
                      else 'PROVIDER_UNAVAILABLE'
                 end as cause,
                 'the provider was away for longer than emails wait' as detail
          from claimed
      ),
      """
              .replaceFirst("%s", InboxSql.CLAIMABLE)
              .replaceFirst("%s", InboxSql.LOST)
          + FAILED_FOR_GOOD;

  private ResultSql() {}
}
