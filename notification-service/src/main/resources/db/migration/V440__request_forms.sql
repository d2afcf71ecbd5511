-- A request that is repeated under an idempotency key must be identical, so the ledger keeps what decides its form.
-- sender_form: how much of a message's own sender is left after the provider's rejections; a name of SenderForm.
-- former_bodies: version 0.5.0 or older made the first attempt of the unknown outcome. The first default marks the
-- existing rows without rewriting them.
alter table processed_event
    add column sender_form text not null default 'OWN',
    add column former_bodies boolean not null default true;
alter table processed_event alter column former_bodies set default false;

-- Claims waiting emails that the caller has locked. Returns each with its earlier unknown outcomes and its request's form.
create function claim_emails(events uuid[], claim text, lifetime interval, sending_through text, older_version boolean)
    returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint,
                   sender_form text, former_bodies boolean)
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
             type, sequence, follows, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at, former_bodies)
        select event_id, order_id, 'SENDING', claim, now() + lifetime, 1, case when sending_through is null then claim end,
               case when sending_through is not null then now() end, sending_through,
               type, sequence, follows, copy_of, occurred_at, since, origin_partition, origin_offset, origin_at, older_version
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
            former_bodies = case when e.unknown_since is null then older_version
                                 else e.former_bodies or (older_version and e.attempts = 0) -- a restore left no attempt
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
        returning event_id, sender_form, former_bodies
    ), held as (
        update inbox
        set due_at = now() + lifetime, job_id = null
        where event_id = any(array(select event_id from claimed))
    )
    select c.event_id, p.unknown_since, p.unknown_provider,
           case when p.unknown_since is not null then (
               select count(*) from attempt where event_id = c.event_id and outcome_unknown and at >= p.unknown_since)
           end,
           c.sender_form, c.former_bodies
    from claimed c
    left join unnest(earlier) p using (event_id);
end $$;

create or replace function claim_emails(events uuid[], claim text, lifetime interval, sending_through text)
    returns table (event uuid, unknown_since timestamptz, unknown_provider text, unknown_attempts bigint)
    language sql as $$
    select event, unknown_since, unknown_provider, unknown_attempts
    from claim_emails(events, claim, lifetime, sending_through, older_version => true)
$$;

comment on function claim_emails(uuid[], text, interval, text) is 'Only versions up to 0.5.0 call this function.';
