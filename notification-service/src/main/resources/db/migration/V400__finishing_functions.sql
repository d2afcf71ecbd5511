-- Locks the inbox row before the ledger row, in the same order as a claim. Returns false if there is nothing to change.
create function mark_sent_by_evidence(event uuid, message text, accepted_at timestamptz) returns boolean language plpgsql as $$
begin
    perform from inbox where event_id = event and due_at <= now() for update;
    update processed_event
    set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
        unknown_since = null, unknown_provider = null, closed_at = null,
        provider = split_part(unknown_provider, '@', 1), provider_message_id = message,
        sent_at = least(greatest(accepted_at, unknown_since, created_at), now())
    where event_id = event and state <> 'SENT';
    if not found then
        return false;
    end if;
    delete from inbox where event_id = event;
    perform resolve_dead_letters(array[event]);
    return true;
end $$;

create function mark_erased(events uuid[]) returns integer language sql as $$
    with erased as (
        update processed_event
        set state = 'ERASED', owner = null, claim_expires_at = null, unsent_claim = null,
            unknown_since = null, unknown_provider = null, closed_at = now()
        where event_id = any(events) and state <> 'SENT'
        returning event_id
    ), removed as (
        delete from inbox where event_id = any(array(select event_id from erased))
    )
    select resolve_dead_letters(array(select event_id from erased))
$$;
