-- One statement, so that an email that moves between the inbox and the dead letters counts once.
with automatic as not materialized (
    select state, cause, redrives,
           least(first_failed_at, (select email_received_at from dead_letter where id = d.id)) as since
    from dead_letter_status(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) d
    where next_actor = 'KABAR' and not exists (select from inbox where event_id = d.event_id offset 0)
), pending as (
    select false as dead_letter, -- a replay resets inbox.since
           least(since, (select received_at from processed_event where i.reported and event_id = i.event_id)) as since
    from inbox i
    union all -- each state has its own index
    select true, since from automatic where awaits_redrive(state, cause, redrives, :maxRedrives)
    union all
    select true, since from automatic where state = 'REPLAYED'
)
select count(*) as emails, count(*) filter (where dead_letter) as dead_letters,
       greatest(0, extract(epoch from now() - min(since)) * 1000)::bigint as oldest_millis
from pending
