-- An operator's reason may name the customer.
with resends as (
    update resend
    set reason = 'erased', recipient = :placeholder
    where event_id = any(array(
        select event_id from resend where order_id = any(:erased)
        union all
        select event_id from resend where original_id = any(:erased)
        union all
        select unnest(cast(:erased as uuid[]))))
      and recipient <> :placeholder
)
select blank_reasons(array(
    select id from dead_letter where order_id = any(:erased)
    union all
    select id from dead_letter where event_id = any(:erased)
    union all
    select id from dead_letter where event_id = any(array(select event_id from resend where original_id = any(:erased)))
    union all
    select unnest(cast(:deadLetters as bigint[]))))
