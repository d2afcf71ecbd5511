-- Discards those that are open, and audits each of them and the filter.
with unresolved as (
    select id from dead_letter
    where id = any(cast(:ids as bigint[])) and state = 'OPEN'
    order by id
    for update
), discarded as (
    update dead_letter d
    set state = 'DISCARDED', settled_at = now()
    from unresolved
    where d.id = unresolved.id
    returning d.id
), audited as (
    insert into dead_letter_audit (operator, action, letter_id, count, reason)
    select :operator, 'DISCARD', id, 1, :reason
    from discarded
), filtered as (
    insert into dead_letter_audit (operator, action, filter, count, reason)
    select :operator, 'DISCARD_FILTER', cast(:filter as text), (select count(*) from discarded), :reason
    where cast(:filter as text) is not null
)
select count(*) from discarded
