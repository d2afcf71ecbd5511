-- The dead letters that need a person, and the closed ones of the last hour, grouped by the provider's reply.
-- The reply is null where it cannot make the failure routine: for the shop's copy, and for an email that may have arrived.
with failed as (
    select event_id, cause, detail, last_failed_at, true as open, is_copy or was_in_doubt as special
    from open_dead_letter_actors(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
    where next_actor = 'PERSON'
    union all
    select event_id, cause, detail, last_failed_at, false, null
    from dead_letter
    where settled_at > now() - interval '1 hour' and last_failed_at > now() - interval '1 hour'
), ledger as materialized (
    select sent_at as begins_at
    from processed_event
    where state = 'SENT' and copy_of is null and overridden_unknown_since is null
    order by sent_at
    limit 1
), older_copies as materialized ( -- prune-ledger.sql keeps them for their dead letters
    select coalesce(jsonb_object_agg(event_id, true), '{}') as ids
    from processed_event
    where state = 'SENT' and sent_at < (select begins_at from ledger)
)
select cause,
       case when special is not null then case when cause = 'REJECTED' and not special then detail end
            -- A failure is reported after the send. If it precedes the ledger, its row was pruned, and the look-up is skipped.
            when is_reported_failure(cause) and last_failed_at < (select begins_at from ledger)
                 and not jsonb_exists((select ids from older_copies), event_id::text)
            then detail
            when (cause = 'REJECTED' or is_reported_failure(cause)) and not exists (
                select from processed_event p
                where p.event_id = f.event_id and num_nonnulls(p.copy_of, p.unknown_since, p.overridden_unknown_since) > 0
                offset 0)
            then detail
       end as reply,
       count(*) filter (where open) as open,
       count(*) filter (where last_failed_at > now() - interval '1 hour') as last_hour,
       coalesce(extract(epoch from now() - min(last_failed_at) filter (where open)), 0)::bigint as oldest_seconds,
       coalesce(max(last_failed_at) filter (where open), 'epoch') as latest_at
from failed f
group by 1, 2
