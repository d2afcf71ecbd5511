-- Locks the inbox row before the ledger row, in the same order as a claim.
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
)
select event_id, resolve_dead_letters(array[event_id])
from sent
