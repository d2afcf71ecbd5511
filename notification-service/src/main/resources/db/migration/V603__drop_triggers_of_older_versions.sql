-- These triggers completed what versions 0.1.0 and 0.2.0 wrote, which no longer run on this schema.
call lock_for_migration('processed_event', 'dead_letter_audit', 'replay_job');

drop trigger complete_untyped_ledger_row on processed_event;
drop trigger add_items_of_older_version on dead_letter_audit;
drop trigger cancel_job_of_either_version on replay_job;

drop function complete_untyped_ledger_row(), add_items_of_older_version(), cancel_job_of_either_version();
