-- An acceptance is recorded even if another instance has taken over the claim.
with result as materialized (
    select * from json_to_recordset(cast(:results as json))
        as r (event_id uuid, provider text, message_id text, ago interval, warnings text, sender_replaced boolean, recipient_hash smallint)
), sent as (
    update processed_event e
    set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
        unknown_since = null, unknown_provider = null, closed_at = null,
        (provider, provider_message_id, sent_at, warnings, sender_replaced, recipient_hash) = (
            select provider, message_id, now() - ago, nullif(r.warnings, ''), r.sender_replaced, r.recipient_hash
            from result r where r.event_id = e.event_id limit 1)
    where event_id = any(array(select event_id from result))
      and state <> 'SENT'
    returning event_id
), removed as (
    delete from inbox
    where event_id = any(array(select event_id from sent))
)
select resolve_dead_letters(array(select event_id from sent))
