-- Stores the emails that have begun or ceased to need a person, or whose reason has changed. No trigger could do this,
-- because the next actor also depends on the settings and on the time.
with unsent as materialized (
    select event_id
    from dead_letter_status(
        :maxReplays, :maxRedrives, cast(:backoff as interval), cast(:maxBackoff as interval), cast(:keyWindows as json)) d
    where state = 'OPEN' and next_actor = 'PERSON' -- an unreadable record has no event id, and so no reason below
      and not is_reported_failure(cause) -- its outcome is "failed"
      and not exists (select from resend where event_id = d.event_id offset 0)
    union
    -- Until its resend is sent, because a restore can lose the resend.
    select original_id
    from resend r
    where original_id is not null
      and (select status from email_status(r.event_id)) in ('QUEUED', 'DEAD_LETTER')
      and (select outcome from email_outcome(r.original_id)) is null
), needed as materialized (
    select distinct on (u.event_id) u.event_id, own.reason
    from unsent u
    cross join with_resends(u.event_id) e
    left join lateral (select * from processed_event where event_id = e.event_id offset 0) p on true
    left join lateral (select * from dead_letter where event_id = e.event_id limit 1) d on true
    cross join lateral (
        -- A later rejection does not disprove an earlier attempt, even if an operator has overridden the doubt.
        select case when d.cause = 'OUTCOME_UNKNOWN' or coalesce(p.unknown_since, p.overridden_unknown_since) is not null
                        then 'OUTCOME_UNKNOWN'
                    else coalesce(d.reason, d.cause)
               end as reason) own
    where own.reason is not null and p.copy_of is null
    order by u.event_id, own.reason <> 'OUTCOME_UNKNOWN', e.resent_at desc
)
insert into attention_outcome (event_id, reason)
select event_id, needed.reason
from needed
full join attention_outcome noted using (event_id)
where needed.reason is distinct from noted.reason
order by event_id
on conflict (event_id) do update set reason = excluded.reason, post_at = excluded.post_at
