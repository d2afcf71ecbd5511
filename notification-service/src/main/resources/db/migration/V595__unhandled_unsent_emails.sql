-- The ledger's unsent rows, or none if there are max_rows or more. Those of open dead letters stay for years and are
-- scattered, so a bitmap scan reads each page once. It never marks index entries as dead; the count before it does.
create function unsent_ledger_rows(max_rows bigint)
returns table (event_id uuid, is_copy boolean, was_in_doubt boolean, unknown_since timestamptz)
language plpgsql stable set enable_seqscan = off set enable_indexscan = on set enable_bitmapscan = off as $$
begin
    if count(*) is distinct from max_rows from (select from processed_event where state = 'UNSENT' limit max_rows) unsent then
        perform set_config('enable_indexscan', 'off', true), set_config('enable_bitmapscan', 'on', true);
        return query
        select p.event_id, p.copy_of is not null, coalesce(p.unknown_since, p.overridden_unknown_since) is not null, p.unknown_since
        from processed_event p
        where p.state = 'UNSENT';
    end if;
end $$;

drop function open_dead_letter_actors; -- its result gains columns; 0.10.0 selects the others by name

-- The next actors of dead_letter_status for all open dead letters, without its look-ups for each unhandled one.
create function open_dead_letter_actors(
    max_replays integer, max_redrives integer, backoff interval, max_backoff interval, key_windows json)
returns table (id bigint, event_id uuid, cause text, detail text, last_failed_at timestamptz, resent boolean, next_actor text,
               reason text, is_copy boolean, was_in_doubt boolean)
language sql stable as $$
    -- An email that is not queued, erased or involved in a resend needs a person if its failure was reported, or if it is
    -- unsent and awaits no redrive. Only in the latter case are is_copy and was_in_doubt not null.
    with open as materialized (
        select count(*) from dead_letter where state = 'OPEN'
    ), exceptions as materialized ( -- null if the look-ups are cheaper, as during a backlog
        select case when count(*) < (table open) then coalesce(jsonb_object_agg(id, true), '{}') end as ids
        from (select event_id from inbox
              union all select event_id from resend
              union all select order_id from resend
              union all select original_id from resend where original_id is not null
              union all select event_id from processed_event where closed_at is not null and state = 'ERASED'
              limit (table open)) found (id)
    ), unsent as materialized ( -- likewise
        select jsonb_object_agg(event_id, array[is_copy, was_in_doubt]) from unsent_ledger_rows(4 * (table open))
    )
    select * from ( -- as a subquery, so that the planner omits the columns that the caller does not use
        select d.id, d.event_id, d.cause, d.detail, d.last_failed_at,
               s.refusal is not distinct from 'ALREADY_RESENT', coalesce(s.next_actor, 'PERSON'),
               d.reason, (facts -> 0)::boolean, (facts -> 1)::boolean
        from dead_letter d
        cross join lateral (
            select case when d.event_id is null then '[]' -- an unreadable record
                        when awaits_redrive(d.state, d.cause, d.redrives, max_redrives)
                             or (table exceptions) ?| array[d.event_id, d.order_id]::text[] is not false then null
                        when is_reported_failure(d.cause) then '[]'
                        else (table unsent) -> d.event_id::text
                   end as facts
            offset 0) known
        left join lateral (
            select refusal, next_actor
            from dead_letter_status(max_replays, max_redrives, backoff, max_backoff, key_windows)
            where facts is null and id = d.id
            offset 0) s on true
        where d.state = 'OPEN'
    ) actors
$$;
