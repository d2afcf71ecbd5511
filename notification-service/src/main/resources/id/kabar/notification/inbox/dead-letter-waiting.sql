-- Moves the emails that have been due longest to the dead letters, except those with a live claim.
with due as materialized (
    select event_id, order_id
    from inbox
    where due_at <= now() and not reported
    order by due_at
    limit 500
    for update skip locked
), inspected as materialized (
    select i.event_id, i.order_id,
           case when p.unknown_since is null
                     or idempotency_key_is_valid(p.unknown_since, p.unknown_provider, cast(:keyWindows as json))
                then 'PROVIDER_UNAVAILABLE'
                else 'OUTCOME_UNKNOWN'
           end as cause
    from due i
    left join lateral (select * from processed_event where event_id = i.event_id for update) p on true
)
select event_id, order_id, cause
from inspected
where case when take_over_email(event_id, cast(:lifetime as interval))
           then withdraw_email(event_id, cause, :detail, reopen => true)
      end
