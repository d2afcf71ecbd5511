-- The changes after a token, or from the beginning if the log lacks it.
with start as (
  select position, token from address_change where token = :cursor
), page as (
  select *
  from address_change
  where position > coalesce((select position from start), 0)
  order by position
  limit nullif(:limit, 0)
), corrected as (
  select distinct order_id from page where kind = 'CORRECTION'
), erased as (
  select order_id, event_ids
  from erased_order
  where order_id = any(array(select order_id from page where kind = 'ERASURE'))
)
select array(select order_id from corrected),
       array(select unnest(order_event_ids(order_id)) from corrected),
       array(select order_id from erased),
       array(select unnest(event_ids) from erased),
       coalesce((select max(position) from address_change) > (select max(position) from page), false),
       array(select order_number from rejected_report
             where id = any(array(select report_id from page where report_id is not null)) and order_number is not null),
       coalesce((select token from page order by position desc limit 1), (select token from start), :beginning),
       :cursor <> :beginning and not exists (table start)
