-- One instance copies at a time; should it be frozen, the database ends its transaction.
with turn as materialized (
    select pg_try_advisory_xact_lock(hashtext('copies of dead letters')) as mine,
           set_config('idle_in_transaction_session_timeout', :lease, true)
    where exists (select from dead_letter where dead_letter_offset is null)
)
select d.*
from dead_letter d, turn
where turn.mine and d.dead_letter_offset is null and d.id > :after
order by d.id
limit 100
