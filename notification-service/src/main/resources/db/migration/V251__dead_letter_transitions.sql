-- These functions and open_dead_letter are the only writers of dead_letter.state. A function keeps its plan, which must
-- not depend on the table having been empty.

-- OPEN or REPLAYED to RESOLVED: the email was sent, delivered, replaced or erased. Returns how many changed.
create function resolve_dead_letters(events uuid[]) returns integer language plpgsql set enable_seqscan = off as $$
declare
    changed integer;
begin
    update dead_letter
    set state = 'RESOLVED', settled_at = now()
    where event_id = any(events) and state in ('OPEN', 'REPLAYED');
    get diagnostics changed = row_count;
    return changed;
end $$;

-- OPEN to DISCARDED, which keeps the event from being enqueued again. The dead letter of an email that was withdrawn
-- from the inbox can be in any state. Audits an operator's decision, and returns how many changed.
create function discard_dead_letters(ids bigint[], by_operator text, why text, withdrawn boolean default false)
returns integer language plpgsql set enable_seqscan = off as $$
declare
    locked bigint[] := array(
        select id from dead_letter where id = any(ids) and (state = 'OPEN' or withdrawn) order by id for update);
begin
    update dead_letter set state = 'DISCARDED', settled_at = now() where id = any(locked);
    insert into dead_letter_audit (operator, action, letter_id, count, reason)
    select by_operator, 'DISCARD', unnest(locked), 1, why
    where by_operator is not null;
    return cardinality(locked);
end $$;

-- To REPLAYED: the caller has locked these dead letters, and returns their emails to the inbox. The kind is a ReplayKind,
-- or null if the shop has repeated its request. Due times are by id, and default to now. Returns how many changed.
create function replay_dead_letters(ids bigint[], kind text default null, due jsonb default null)
returns integer language plpgsql set enable_seqscan = off as $$
begin
    update dead_letter
    set state = 'REPLAYED',
        replays = replays + (kind is not distinct from 'REPLAY')::integer,
        redrives = redrives + (kind is not distinct from 'REDRIVE')::integer,
        replayed_at = coalesce(cast(due ->> id::text as timestamptz), now()),
        settled_at = null
    where id = any(ids);
    return cardinality(ids);
end $$;

-- REPLAYED to OPEN: the caller has removed these emails from the inbox before a claim. Returns the ids that changed.
create function cancel_replays(events uuid[]) returns bigint[] language sql set enable_seqscan = off as $$
    with reopened as (
        update dead_letter
        set state = 'OPEN', replays = greatest(0, replays - 1)
        where event_id = any(events) and state = 'REPLAYED'
        returning id)
    select array(select id from reopened)
$$;
