-- Whether a dead letter has automatic retries left.
create function awaits_redrive(state text, cause text, redrives integer, max_redrives integer)
returns boolean language sql immutable
return state = 'OPEN' and cause = 'PROVIDER_UNAVAILABLE' and redrives < max_redrives;

-- Which email of an order goes first: whether the one with these columns of the inbox must wait for another.
-- The aggregates keep the planner on the indexes by order id.
create function waits_for_earlier_email(
    its_order uuid, its_sequence integer, its_arrival bigint, predecessor uuid, is_copy boolean,
    waiting_since timestamptz, max_wait interval, max_redrives integer)
returns boolean language plpgsql stable as $$
declare
    place integer := coalesce(its_sequence, 1);
    may_wait boolean := now() between waiting_since and waiting_since + max_wait;
begin
    -- The shop's copy is outside the sequence.
    if is_copy then
        return false;
    end if;

    -- An earlier email is in the inbox. One in a replay job may be hours away.
    if exists (
        select from inbox other
        where other.order_id = its_order
          and other.copy_of is null
          and case sign(coalesce(other.sequence, 1) - place)
                  when -1 then other.job_id is null or may_wait
                  when 0 then other.arrived < its_arrival and not other.reported
              end
    ) then
        return true;
    end if;

    if predecessor is null then
        return false;
    end if;

    -- An earlier email will be retried automatically. With an unknown outcome, its key may expire first.
    if (select bool_or(
                   awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and (select coalesce(sequence, 1) < place and copy_of is null
                               and (unknown_since is null or may_wait)
                        from processed_event
                        where event_id = d.event_id))
        from dead_letter d
        where d.order_id = its_order
    ) then
        return true;
    end if;

    if not may_wait then
        return false;
    end if;

    -- After a failover of order-service, the preceding event may have another order id.
    if exists (select from inbox where event_id = predecessor) then
        return true;
    end if;

    -- The preceding event has not arrived, unless it is in the ledger or was unreadable.
    return (exists (select from processed_event where event_id = predecessor)
            or (select bool_or(coalesce(sequence, 1) = place - 1 and copy_of is null)
                from processed_event
                where order_id = its_order)
            or (select bool_or(event_id is null) from dead_letter where order_id = its_order)) is not true;
end $$;
