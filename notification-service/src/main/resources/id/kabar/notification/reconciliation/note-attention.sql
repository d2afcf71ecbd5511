-- Stores the emails that have begun or ceased to need a person, or whose reason has changed. No trigger could do this,
-- because the next actor also depends on the settings and on the time.
with needed as materialized (
    select d.event_id,
           -- A later rejection does not disprove an earlier attempt, even if an operator has overridden the doubt.
           case when d.cause = 'OUTCOME_UNKNOWN' or coalesce(p.unknown_since, p.overridden_unknown_since) is not null
                then 'OUTCOME_UNKNOWN'
                else coalesce(d.reason, d.cause)
           end as reason
    from dead_letter_status(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) d
    left join lateral (select * from processed_event where event_id = d.event_id offset 0) p on true
    where d.state = 'OPEN' and d.next_actor = 'PERSON' and d.event_id is not null
      and not is_reported_failure(d.cause) -- its outcome is "failed"
      and p.copy_of is null and not exists (select from resend where event_id = d.event_id offset 0)
)
insert into attention_outcome (event_id, reason)
select distinct on (event_id) event_id, needed.reason
from needed
full join attention_outcome noted using (event_id)
where needed.reason is distinct from noted.reason
order by event_id
on conflict (event_id) do update set reason = excluded.reason, post_at = excluded.post_at
