-- Bounces can stay open for years. The searches for automatic retries and for unsent emails do not read them.
create index dead_letter_open_unsent on dead_letter (cause, last_failed_at)
    where state = 'OPEN' and not is_reported_failure(cause);

create function open_dead_letter_actors(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (id bigint, event_id uuid, cause text, detail text, last_failed_at timestamptz, resent boolean, next_actor text)
language sql stable as $$
    -- The next actors of dead_letter_status for all open dead letters, without its look-ups for each unhandled bounce.
    -- A reported failure needs a person unless its email is queued, resent or erased, so only those are passed to it.
    with open as materialized (
        select count(*) from dead_letter where state = 'OPEN'
    ), exceptions as materialized ( -- null if the look-ups are cheaper, as during a backlog
        select case when count(*) < (table open) then coalesce(jsonb_object_agg(id, true), '{}') end as ids
        from (select event_id from inbox
              union all select order_id from resend
              union all select original_id from resend where original_id is not null
              union all select event_id from processed_event where closed_at is not null and state = 'ERASED'
              limit (table open)) found (id)
    )
    select * from ( -- as a subquery, so that the planner omits the columns that the caller does not use
        select id, event_id, cause, detail, last_failed_at, false, 'PERSON'
        from dead_letter
        where state = 'OPEN' and is_reported_failure(cause) and not (table exceptions) ?| array[event_id, order_id]::text[]
        union all
        select id, event_id, cause, detail, last_failed_at, refusal is not distinct from 'ALREADY_RESENT', next_actor
        from dead_letter_status(max_replays, max_redrives, backoff, max_backoff, key_windows)
        where state = 'OPEN' and (is_reported_failure(cause) and not (table exceptions) ?| array[event_id, order_id]::text[]) is not true
    ) actors
$$;
