-- Reconciliation looks these up in every run, however many other dead letters are open.
create index dead_letter_unsent_by_provider on dead_letter (event_id)
    where state = 'OPEN' and cause = 'NOT_SENT_BY_PROVIDER';
