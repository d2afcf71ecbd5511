-- DISMISS records who has marked a rejected report as handled. Existing rows passed the narrower check.
alter table dead_letter_audit
    drop constraint dead_letter_audit_action,
    add constraint dead_letter_audit_action check (action in
        ('SHOW', 'REPLAY', 'REPLAY_FILTER', 'REDRIVE', 'CANCEL', 'DISCARD', 'DISCARD_FILTER', 'ARRIVED', 'DISMISS')) not valid;
