-- Whether a dead letter has automatic retries left.
create function awaits_redrive(state text, cause text, redrives integer, max_redrives integer)
returns boolean language sql immutable
return state = 'OPEN' and cause = 'PROVIDER_UNAVAILABLE' and redrives < max_redrives;

-- Which email of an order goes first: whether this one, which is in the inbox, must wait for another.
-- The aggregates keep the planner on the indexes by order id.
create function waits_for_earlier_email(event uuid, max_wait interval, max_redrives integer)
returns boolean language plpgsql stable as $$
declare
    email record;
begin
    select order_id, arrived, coalesce(sequence, 1) as sequence, follows, copy_of,
           now() between since and since + max_wait as may_wait
    into email
    from inbox
    where event_id = event;

    -- The shop's copy is outside the sequence.
    if email.copy_of is not null then
        return false;
    end if;

    -- An earlier email is in the inbox. One in a replay job may be hours away.
    if exists (
        select from inbox other
        where other.order_id = email.order_id
          and other.copy_of is null
          and case sign(coalesce(other.sequence, 1) - email.sequence)
                  when -1 then other.job_id is null or email.may_wait
                  when 0 then other.arrived < email.arrived and not other.reported
              end
    ) then
        return true;
    end if;

    if email.follows is null then
        return false;
    end if;

    -- An earlier email will be retried automatically. With an unknown outcome, its key may expire first.
    if (select bool_or(
                   awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and (select coalesce(sequence, 1) < email.sequence and copy_of is null
                               and (unknown_since is null or email.may_wait)
                        from processed_event
                        where event_id = d.event_id))
        from dead_letter d
        where d.order_id = email.order_id
    ) then
        return true;
    end if;

    if not email.may_wait then
        return false;
    end if;

    -- After a failover of order-service, the preceding event may have another order id.
    if exists (select from inbox where event_id = email.follows) then
        return true;
    end if;

    -- The preceding event has not arrived, unless it is in the ledger or was unreadable.
    return (exists (select from processed_event where event_id = email.follows)
            or (select bool_or(coalesce(sequence, 1) = email.sequence - 1 and copy_of is null)
                from processed_event
                where order_id = email.order_id)
            or (select bool_or(event_id is null) from dead_letter where order_id = email.order_id)) is not true;
end $$;
