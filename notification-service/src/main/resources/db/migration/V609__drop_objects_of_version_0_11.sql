-- Only version 0.11.0 used these columns, and the function with five arguments, whose body moves to the one with four.
call lock_for_migration('processed_event', 'corrected_order_state');

create or replace function claim_emails(events uuid[], claim text, lifetime interval, sending_through text)
    returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint, sender_form text)
    language plpgsql as $$
#variable_conflict use_column
declare
    earlier processed_event[] := array(select p from processed_event p where event_id = any(events) for update);
    known uuid[] := array(select event_id from unnest(earlier));
    taken_over uuid[] := array(select event_id from unnest(earlier) where take_over_email(event_id, lifetime));
begin
    -- A first claim writes its ledger row once, instead of adding and then updating it.
    return query
    with claimed as (
        insert into processed_event as e
            (event_id, order_id, state, owner, claim_expires_at, attempts, unsent_claim, unknown_since, unknown_provider,
             type, sequence, follows, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at)
        select event_id, order_id, 'SENDING', claim, now() + lifetime, 1, case when sending_through is null then claim end,
               case when sending_through is not null then now() end, sending_through,
               type, sequence, follows, copy_of, occurred_at, since, origin_partition, origin_offset, origin_at
        from inbox
        where event_id = any(events) and (event_id <> all(known) or event_id = any(taken_over))
        on conflict (event_id) do update
        set state = 'SENDING',
            owner = excluded.owner,
            claim_expires_at = excluded.claim_expires_at,
            attempts = e.attempts + case when e.unsent_claim = e.owner then 0 else 1 end,
            unsent_claim = excluded.unsent_claim,
            unknown_since = coalesce(e.unknown_since, excluded.unknown_since),
            unknown_provider = case when e.unknown_since is null then excluded.unknown_provider else e.unknown_provider end,
            -- A fallback that was not used at once has waited for the account, which may have been the cause.
            sender_form = case when e.sender_form = 'OWN' or e.unknown_since is not null then e.sender_form
                               when (select max(at) from attempt where event_id = e.event_id) > now() - interval '1 minute' then e.sender_form
                               else 'OWN'
                          end,
            order_id = excluded.order_id, -- changes if order-service lost the order and it was reported again
            type = coalesce(e.type, excluded.type),
            sequence = coalesce(e.sequence, excluded.sequence),
            follows = coalesce(e.follows, excluded.follows),
            copy_of = coalesce(e.copy_of, excluded.copy_of),
            paid_at = coalesce(e.paid_at, excluded.paid_at),
            origin_partition = excluded.origin_partition,
            origin_offset = excluded.origin_offset,
            origin_at = excluded.origin_at
        where e.event_id = any(taken_over) -- not a row that another transaction has just inserted
        returning event_id, sender_form
    ), held as (
        update inbox
        set due_at = now() + lifetime, job_id = null
        where event_id = any(array(select event_id from claimed))
    )
    select c.event_id, p.unknown_since, p.unknown_provider,
           case when p.unknown_since is not null then (
               select count(*) from attempt where event_id = c.event_id and outcome_unknown and at >= p.unknown_since)
           end,
           c.sender_form
    from claimed c
    left join unnest(earlier) p using (event_id);
end $$;

drop function claim_emails(uuid[], text, interval, text, boolean);
alter table processed_event drop column former_bodies;
alter table corrected_order_state drop column next_since;
