-- As in waits_for_restored_outcome, an unreadable outbox of the shop delays emails for at most an hour.
select ledger_status(server, position, :seen) = 'UNVERIFIED'
       or exists (select from outcome_recovery where wanted_at > now() - interval '1 hour')
from ledger_checkpoint
where only_row
