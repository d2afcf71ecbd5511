-- Whole hours come from the counts; only the partial hours at both ends are read row by row.
with period as (
  select low, high,
    least(date_trunc('hour', low + interval '3599.999999 seconds', 'UTC'), high) as first_hour,
    date_trunc('hour', high, 'UTC') as last_hour
  from (select cast(:from as timestamptz) as low, cast(:to as timestamptz) as high) given
), counted as (
  select status, recovered, events
  -- An open dead letter keeps its hour for years, and the index would read a page for each.
  from period, (select * from expected_event_count offset 0) counts
  where hour >= first_hour and hour < last_hour
  union all
  select e.status, e.recovered_at is not null, 1
  from period,
    lateral (values (low, first_hour), (greatest(first_hour, last_hour), high)) as edge (low, high),
    lateral (
      select status, recovered_at from expected_event
      where not pending and occurred_at >= edge.low and occurred_at < edge.high
      union all
      select status, recovered_at from expected_event
      where pending and status = any (:statuses) and occurred_at >= edge.low and occurred_at < edge.high
      offset 0) e
  where edge.low < edge.high
)
select status, sum(events) as events, sum(events) filter (where recovered) as recovered
from counted
group by status
