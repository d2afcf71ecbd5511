-- The calls that have failed since a customer's email was last accepted. The shop's copies have no recipient.
with accepted as materialized (
    select last_accepted_at() as at
), failed as (
    select f.recipient, p.first_failed_at,
           p.first_failed_at between accepted.at and now() - cast(:time as interval)
               and (f.shared_at is not null or not f.blames_recipient)
               and exists (select from inbox where event_id = f.event_id offset 0) as late
    from accepted,
         lateral (select * from failed_call where at > accepted.at and at <= now() and recipient is not null order by at limit 10000) f,
         lateral (select * from processed_event where event_id = f.event_id and state <> 'SENT' offset 0) p
)
select count(*) filter (where late) as count, min(first_failed_at) filter (where late) as since
from failed
having count(distinct recipient) >= :several
