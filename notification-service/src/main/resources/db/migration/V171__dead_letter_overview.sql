-- Whether a delivery report gave this cause to an email that the ledger records as sent. Cause.isReported is its Java twin.
create function is_reported_failure(cause text) returns boolean language sql immutable
return cause in ('BOUNCED', 'NOT_SENT_BY_PROVIDER');

-- Each dead letter without its record, with what the ledger and the settings allow to be done with it.
-- The planner inlines both table functions, so the caller's conditions use the indexes.
create function dead_letter_overview(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (
    id bigint, event_id uuid, order_id uuid, cause text, detail text, state text,
    attempts integer, replays integer, redrives integer, first_failed_at timestamptz, last_failed_at timestamptz,
    headers json, type text, origin_topic text, origin_partition integer, origin_offset bigint, origin_at timestamptz,
    quarantined boolean, redrives_automatically boolean, next_retry_at timestamptz, refusal text)
language sql stable as $$
    select d.id, d.event_id, d.order_id, d.cause, d.detail, d.state,
           d.attempts, d.replays, d.redrives, d.first_failed_at, d.last_failed_at,
           d.headers, p.type, d.origin_topic, coalesce(d.origin_partition, 0), coalesce(d.origin_offset, 0), d.origin_at,
           quarantined, redrives_automatically,
           case when redrives_automatically
                then d.last_failed_at + least(backoff * (power(2, least(d.redrives, 20)) - 1), max_backoff)
           end,
           coalesce(obstacle, case when quarantined then 'TOO_MANY_REPLAYS' end)
    from dead_letter d
    left join lateral (select * from processed_event where event_id = d.event_id offset 0) p on true
    cross join lateral (
        select case when d.state = 'OPEN' and is_reported_failure(d.cause) then
                        case when is_resent(d.event_id) then 'ALREADY_RESENT'
                             when d.cause = 'BOUNCED' then 'ADDRESS_REFUSED'
                        end
                    when p.state = 'SENT' and d.state in ('OPEN', 'REPLAYED') then 'ALREADY_SENT'
                    when d.state = 'REPLAYED' then 'ON_ITS_WAY'
                    when d.state <> 'OPEN' then 'NOT_OPEN'
                    when p.unknown_since is not null
                         and not idempotency_key_is_valid(p.unknown_since, p.unknown_provider, key_windows)
                        then 'OUTCOME_UNKNOWN'
               end as obstacle) replay
    cross join lateral (
        select d.state = 'OPEN' and d.replays >= max_replays as quarantined,
               awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                   and obstacle is null and d.event_id is not null as redrives_automatically) limits
$$;

-- The filter of the operator API. A null argument matches everything.
create function matching_dead_letters(
    with_cause text, in_state text, of_order uuid, since timestamptz, until timestamptz, ids bigint[])
returns table (id bigint, last_failed_at timestamptz) language sql stable as $$
    select id, last_failed_at
    from dead_letter
    where (with_cause is null or cause = with_cause)
      and (in_state is null or state = in_state)
      and (of_order is null or order_id = of_order)
      and (since is null or last_failed_at >= since)
      and (until is null or last_failed_at < until)
      and (ids is null or id = any(ids))
$$;
