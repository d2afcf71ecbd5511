-- A reported failure has the outcome "failed" before and after its discard. After a restore, posting it again would
-- overwrite the "sent" of a resend that only the shop's outbox knows.
create or replace trigger note_finished_email after insert or update of state on dead_letter for each row
    when (new.event_id is not null and (new.state = 'DISCARDED') <> is_reported_failure(new.cause))
    execute function note_finished_email();
