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
select resolve_dead_letters(array(select event_id from erased))
