-- An operator's reason may name the customer. An entry with a filter is part of a bulk action, and keeps its reason.
with resends as (
    update resend
    set reason = 'erased', recipient = 'erased@kabar.invalid'
    where event_id = any(array(
        select event_id from resend where order_id = any(:erased)
        union all
        select event_id from resend where original_id = any(:erased)
        union all
        select unnest(cast(:erased as uuid[]))))
      and recipient <> 'erased@kabar.invalid'
)
update dead_letter_audit
set reason = null
where letter_id = any(array(
    select id from dead_letter where order_id = any(:erased)
    union all
    select id from dead_letter where event_id = any(:erased)
    union all
    select id from dead_letter where event_id = any(array(select event_id from resend where original_id = any(:erased)))
    union all
    select unnest(cast(:deadLetters as bigint[]))))
  and filter is null and reason is not null
