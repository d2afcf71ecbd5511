select ledger_status(server, position, :seen) = 'UNVERIFIED'
       or outcomes_awaited_since() is not null
from ledger_checkpoint
where only_row
