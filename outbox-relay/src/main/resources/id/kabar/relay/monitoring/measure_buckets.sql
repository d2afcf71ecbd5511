-- Counts the pending, due and parked events of each bucket up to a limit, starting where a claim
-- would.
select b.bucket, near.pending, ahead.due, rejected.parked,
  coalesce(extract(epoch from now() - ahead.due_since), 0)::double precision, b.paused_at
from outbox_bucket b
cross join lateral (${start_position}) start
cross join lateral (
  select count(*) > 0 as present, count(*) filter (where r.parked_at is not null) as parked
  from (
    select parked_at
    from outbox_event e
    where e.bucket = b.bucket and e.attempts > 0
    limit 1000) r
  offset 0) rejected
cross join lateral (
  select count(*) as pending
  from (
    select
    from outbox_event near
    where near.bucket = b.bucket
      -- Rejected events and those that they block may lie before the start.
      and near.position > case when rejected.present then 0 else start.position end
    order by near.position
    limit ?) e) near
cross join lateral (
  select count(*) filter (where e.due) as due, min(e.since) filter (where e.due) as due_since
  from (
    select coalesce(e.replayed_at, e.created_at) as since,
      not rejected.present or ${event_is_due} as due
    from (
      select *
      from outbox_event near
      where near.bucket = b.bucket and near.position > start.position
      order by near.position
      limit ?) e) e) ahead
order by b.bucket
