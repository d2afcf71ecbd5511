-- Moves a waiting email to the dead letters. A live claim is revoked unless it may have reached the provider.
with waiting as materialized (
    select event_id from inbox where event_id = :event for update
), inspected as materialized (
    select i.event_id, p.unsent_claim = p.owner as revocable
    from waiting i
    left join lateral (select * from processed_event where event_id = i.event_id for update) p on true
)
select case when revocable or take_over_email(event_id, cast(:lifetime as interval))
            then withdraw_email(event_id, 'WITHDRAWN', 'discarded while it was waiting', reopen => false)
            else false
       end
from inspected
