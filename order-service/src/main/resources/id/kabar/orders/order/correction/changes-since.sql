-- The changes since a time, as 0.10.0 requests them. A change that commits after the overlap is missed.
-- A page ends only before the horizon. The changes have the time of an instance or of the database, so the earlier clock counts.
with clock as (
  select least(:now, now()) - :overlap * interval '1 second' as horizon
), page as (
  select (
    select at
    from ((select corrected_at from address_correction where corrected_at >= :since order by 1 limit :limit)
          union all
          (select confirmed_at from address_confirmation where confirmed_at >= :since order by 1 limit :limit)
          union all
          (select erased_at from erased_order where erased_at >= :since order by 1 limit :limit)) as change (at)
    where :limit > 0 and at < horizon
    order by at
    offset greatest(:limit - 1, 0) limit 1) + interval '1 microsecond' as until, horizon
  from clock
), corrected as (
  select distinct order_id
  from address_correction
  where corrected_at >= :since and corrected_at < (select coalesce(until, 'infinity') from page)
  union -- the order may have been lost and reported again, while its first events have the replaced address
  select order_id from address_confirmation
  where confirmed_at >= :since and confirmed_at < (select coalesce(until, 'infinity') from page)
  union -- its confirmation may be older than the reader's cursor
  select order_id from address_confirmation
  where recovered_at >= :since and recovered_at < (select coalesce(until, 'infinity') from page)
), erased as (
  select order_id, event_ids
  from erased_order
  where erased_at >= :since and erased_at < (select coalesce(until, 'infinity') from page)
)
select array(select order_id from corrected),
       array(select unnest(order_event_ids(order_id)) from corrected),
       array(select order_id from erased),
       array(select unnest(event_ids) from erased),
       coalesce(until, horizon),
       until is not null,
       array(select order_number from rejected_report
             where kind = 'correction' and order_number is not null and last_at >= :since),
       cast(null as uuid),
       false
from page
