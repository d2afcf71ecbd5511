-- The emails that have waited too long, unless they wait for a reason of their own, such as greylisting or an earlier email.
-- A quiet shop has too few emails to open the breaker, so a provider's failure counts until any later email is sent.
with bounds as materialized (
    select now() - cast(:time as interval) as late,
           coalesce((select max(sent_at) from processed_event where state = 'SENT'), '-infinity') as last_sent
), overdue as (
    select i.since
    from bounds, inbox i
    where not i.reported and i.priority <> 'BULK' and i.copy_of is null and i.since < late
      and (i.due_at < late or coalesce(
          (select case when a.cause = 'REJECTED' then false
                       when a.cause = 'PROVIDER_UNAVAILABLE' and i.since > last_sent then true
                       when a.cause = 'UNEXPECTED' and a.provider is null then true -- order-service does not return its content
                  end
           from attempt a
           where a.event_id = i.event_id
           order by a.number desc
           limit 1),
          :suspended)) -- the claim keeps postponing an email that the fallback provider cannot send
    union all
    select first_failed_at
    from bounds, lateral ( -- each state has its own index
        select * from dead_letter where state = 'OPEN' and last_failed_at > last_sent
        union all
        select * from dead_letter where state = 'REPLAYED') d
    where cause = 'PROVIDER_UNAVAILABLE' and first_failed_at > last_sent and first_failed_at < late
      and not exists (select from processed_event p where p.event_id = d.event_id and p.copy_of is not null offset 0)
)
select count(*), min(since) as since
from overdue
