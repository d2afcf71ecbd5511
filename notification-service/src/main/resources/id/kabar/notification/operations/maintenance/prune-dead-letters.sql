-- Without its discarded dead letter, an unsent event would be sent when it is redelivered.
with due as materialized (
    select id from dead_letter d
    where settled_at < now() - cast(:retention as interval)
      and (select state from processed_event where event_id = d.event_id) is distinct from 'UNSENT'
    order by settled_at
    limit :batch
), reasons as (
    -- The audit entries stay, but an erasure could no longer find them. A bulk action keeps its reason.
    update dead_letter_audit
    set reason = null
    where letter_id = any(array(select id from due)) and filter is null and reason is not null
)
delete from dead_letter
where id = any(array(select id from due))
