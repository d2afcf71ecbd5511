-- Stores the emails that have begun or ceased to need a person, or whose reason has changed. No trigger could do this,
-- because the next actor also depends on the settings and on the time.
with open as materialized (
    select event_id, cause, reason, is_copy, was_in_doubt
    from open_dead_letter_actors(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json))
    where next_actor = 'PERSON'
      and not is_reported_failure(cause) -- its outcome is "failed"
), to_look_up as materialized (
    select event_id
    from open d
    where is_copy is null and event_id is not null and not exists (select from resend where event_id = d.event_id offset 0)
    union
    -- Until its resend is sent, because a restore can lose the resend.
    select original_id
    from resend r
    where original_id is not null
      and (select status from email_status(r.event_id)) in ('QUEUED', 'DEAD_LETTER')
      and (select outcome from email_outcome(r.original_id)) is null
), unsent as (
    select *, null as resent_at from open where is_copy is not null
    union all
    select u.event_id, d.cause, d.reason, p.copy_of is not null, coalesce(p.unknown_since, p.overridden_unknown_since) is not null, e.resent_at
    from to_look_up u
    cross join with_resends(u.event_id) e
    left join lateral (select * from processed_event where event_id = e.event_id offset 0) p on true
    left join lateral (select * from dead_letter where event_id = e.event_id limit 1) d on true
), needed as materialized (
    select distinct on (event_id) event_id, own.reason
    from unsent u
    cross join lateral (
        -- A later rejection does not disprove an earlier attempt, even if an operator has overridden the doubt.
        select case when cause = 'OUTCOME_UNKNOWN' or was_in_doubt then 'OUTCOME_UNKNOWN' else coalesce(u.reason, cause) end as reason) own
    where own.reason is not null and not is_copy
    order by event_id, own.reason <> 'OUTCOME_UNKNOWN', resent_at desc
), noted as materialized ( -- a join through its index would read a page for each row
    select event_id, reason from attention_outcome
)
insert into attention_outcome (event_id, reason)
select event_id, needed.reason
from needed
full join noted using (event_id)
where needed.reason is distinct from noted.reason
order by event_id
on conflict (event_id) do update set reason = excluded.reason, post_at = excluded.post_at
