-- A reported failure stays open, because its email counts as sent but has not arrived, unless a resend has replaced it.
-- A resend closes it too, but not one by an older version or one that overlaps with the report.
select resolve_dead_letters(array(
    select event_id
    from dead_letter d
    where (state = 'OPEN' or state = 'REPLAYED')
      and case when is_reported_failure(cause)
               then exists (select from resend where order_id = d.order_id offset 0) and is_resent(event_id)
               else (select state from processed_event where event_id = d.event_id) in ('SENT', 'ERASED')
          end))
