-- Discards those that are open, and also audits the filter that selected them.
with discarded as materialized (
    select discard_dead_letters(cast(:ids as bigint[]), :operator, :reason) as count
), filtered as (
    insert into dead_letter_audit (operator, action, filter, count, reason)
    select :operator, 'DISCARD_FILTER', cast(:filter as text), count, :reason
    from discarded
    where cast(:filter as text) is not null
)
select count from discarded
