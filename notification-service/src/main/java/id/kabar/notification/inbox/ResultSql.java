package id.kabar.notification.inbox;

/** The statements of {@link Results}. */
final class ResultSql {

  /** An acceptance is recorded even if another instance has taken over the claim. */
  static final String MARK_SENT =
      """
      with result as materialized (
          select * from json_to_recordset(cast(:results as json))
              as r (event_id uuid, provider text, message_id text, ago interval)
      ), sent as (
          update processed_event e
          set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
              unknown_since = null, unknown_provider = null, closed_at = null,
              (provider, provider_message_id, sent_at) = (
                  select provider, message_id, now() - ago from result r where r.event_id = e.event_id limit 1)
          where event_id = any(array(select event_id from result))
            and state <> 'SENT'
          returning event_id
      ), removed as (
          delete from inbox
          where event_id = any(array(select event_id from sent))
      )
      update dead_letter
      set state = 'RESOLVED', settled_at = now()
      where event_id = any(array(select event_id from sent))
        and state in ('OPEN', 'REPLAYED')
      """;

  /** Locks the inbox row before the ledger row, in the same order as a claim. */
  static final String MARK_SENT_BY_EVIDENCE =
      """
      with waiting as materialized (
          select event_id from inbox
          where event_id = :event and due_at <= now()
          for update
      ), sent as (
          update processed_event
          set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
              unknown_since = null, unknown_provider = null, closed_at = null,
              provider = split_part(unknown_provider, '@', 1), provider_message_id = :message,
              sent_at = least(greatest(cast(:at as timestamptz), unknown_since, created_at), now())
          where event_id = coalesce((select event_id from waiting), :event)
            and state <> 'SENT'
          returning event_id
      ), removed as (
          delete from inbox
          where event_id = (select event_id from sent)
      ), resolved as (
          update dead_letter
          set state = 'RESOLVED', settled_at = now()
          where event_id = (select event_id from sent)
            and state in ('OPEN', 'REPLAYED')
      )
      select event_id from sent
      """;

  static final String MARK_ERASED =
      """
      with erased as (
          update processed_event
          set state = 'ERASED', owner = null, claim_expires_at = null, unsent_claim = null,
              unknown_since = null, unknown_provider = null, closed_at = now()
          where event_id = any(:events)
            and state <> 'SENT'
          returning event_id
      ), removed as (
          delete from inbox
          where event_id = any(array(select event_id from erased))
      )
      update dead_letter
      set state = 'RESOLVED', settled_at = now()
      where event_id = any(array(select event_id from erased))
        and state in ('OPEN', 'REPLAYED')
      """;

  /**
   * Releases the claims that the caller still holds. An email with a delay is retried, one without
   * becomes a dead letter.
   */
  static final String RELEASE =
      """
      with result as materialized (
          select * from json_to_recordset(cast(:results as json)) as r (
              event_id uuid, claim text, unknown_before timestamptz, failures integer, delay interval,
              cause text, detail text, provider text, provider_status integer, outcome_unknown boolean)
      ), released as (
          update processed_event e
          set state = 'UNSENT', owner = null, claim_expires_at = null, unsent_claim = null,
              attempts = e.attempts - case when r.cause is null then 1 else 0 end,
              unknown_since = case when r.outcome_unknown then coalesce(e.unknown_since, now()) else r.unknown_before end,
              unknown_provider = case when r.unknown_before is not null then e.unknown_provider
                                      when r.outcome_unknown then coalesce(e.unknown_provider, r.provider)
                                 end,
              last_failure = coalesce(r.detail, e.last_failure),
              first_failed_at = case when r.cause is null then e.first_failed_at else coalesce(e.first_failed_at, now()) end,
              last_failed_at = case when r.cause is null then e.last_failed_at else now() end
          from result r
          where e.event_id = any(array(select event_id from result))
            and e.event_id = r.event_id
            and e.owner = r.claim
          returning r.*, e.attempts, e.first_failed_at
      ), recorded as (
          insert into attempt (event_id, number, at, cause, detail, provider, provider_status, outcome_unknown)
          select event_id, attempts, now(), cause, detail, provider, provider_status, outcome_unknown
          from released
          where cause is not null
          on conflict do nothing
      ), trimmed as (
          -- an outage may repeat a failure for days, so only the latest 100 are kept
          delete from attempt a
          where event_id = any(array(select event_id from released where attempts > 100))
            and number <= (select attempts - 100 from released r where r.event_id = a.event_id)
            and not outcome_unknown
      ), retried as (
          update inbox i
          set (due_at, failures) = (select now() + delay, failures from released r where r.event_id = i.event_id)
          where event_id = any(array(select event_id from released where delay is not null))
      ), removed as (
          delete from inbox
          where event_id = any(array(select event_id from released where delay is null))
          returning *
      )
      insert into dead_letter
          (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
           origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
      select 'event:' || event_id, event_id, order_id, cause, detail, 'OPEN', attempts, first_failed_at, now(),
             origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers
      from removed
      join released using (event_id)
      on conflict (reference) do update
      set cause = excluded.cause, detail = excluded.detail, state = 'OPEN', attempts = excluded.attempts,
          last_failed_at = now(), dead_letter_partition = null, dead_letter_offset = null, settled_at = null
      returning cause
      """;

  private ResultSql() {}
}
