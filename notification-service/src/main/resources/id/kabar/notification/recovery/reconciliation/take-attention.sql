-- Returns the entries that are due. One with a reason is due again in an hour, in case order-service or the shop loses it.
-- A restored ledger must not overwrite outcomes that it has not read.
with due as materialized (
    select event_id, reason
    from attention_outcome
    where post_at <= now()
      and (select ledger_status(server, position, :seen) <> 'UNVERIFIED' and wanted_at is null
           from ledger_checkpoint, outcome_recovery)
    order by post_at
    limit :limit
    for update skip locked
), cleared as (
    delete from attention_outcome
    where event_id = any(array(select event_id from due where reason is null))
), postponed as (
    update attention_outcome
    set post_at = now() + interval '1 hour'
    where event_id = any(array(select event_id from due where reason is not null))
)
select event_id, reason
from due
