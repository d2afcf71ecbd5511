-- Triggers fill these tables, so that they also cover what an instance of version 0.4.0 does.
create table finished_email (id bigint generated always as identity primary key, event_id uuid not null)
    with (autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_scale_factor = 0);
create table restored_outcome (event_id uuid, outcome text, primary key (event_id, outcome));
create table outcome_recovery (only_row boolean primary key default true check (only_row), wanted_at timestamptz, read_on text);
insert into outcome_recovery default values;

create function note_finished_email() returns trigger language plpgsql as $$
begin
    insert into finished_email (event_id) values (new.event_id);
    return null;
end $$;

create trigger note_finished_email after update of state on processed_event for each row
    when (new.state in ('SENT', 'ERASED') and new.state <> old.state) execute function note_finished_email();
create trigger note_finished_email after insert or update of state on dead_letter for each row
    when (new.event_id is not null and (new.state = 'DISCARDED' or is_reported_failure(new.cause)))
    execute function note_finished_email();

-- After each rewind. A restore that Kabar has not detected shows as doubt about an untried email; one reading per server covers that.
create function want_outcomes() returns trigger language plpgsql as $$
begin
    update outcome_recovery set wanted_at = now()
    where tg_table_name = 'ledger_checkpoint' or (wanted_at is null and read_on is distinct from ledger_server());
    return null;
end $$;

create trigger want_outcomes after update of rewound_at on ledger_checkpoint for each row execute function want_outcomes();
create trigger want_outcomes after insert or update of unknown_since on processed_event for each row
    when (new.attempts = 0 and new.unknown_since is not null) execute function want_outcomes();

-- Runs when both an email and its outcome are here, whichever arrives last. Duplicate rows may have different outcomes.
create function settle_by_outcome() returns trigger language plpgsql set enable_seqscan = off as $$
declare
    event constant uuid := new.event_id;
    outcomes constant text[] := array(select outcome from restored_outcome where event_id = event);
    letter dead_letter;
begin
    if outcomes = '{}' then
        return null;
    end if;
    perform add_waiting_to_ledger(event);
    delete from restored_outcome where event_id = event and exists (select from processed_event where event_id = event);
    select * into letter from dead_letter where reference = 'event:' || event;
    if outcomes && '{sent, failed}' then
        perform mark_sent_by_evidence(event, '', 'epoch');
        perform open_dead_letter(event, order_id, 'BOUNCED', 'According to the shop''s outbox, the email failed after it was sent',
                                 1, now(), now(), reopen => not is_reported_failure(letter.cause))
        from processed_event where event_id = event and 'failed' = any(outcomes);
    elsif 'erased' = any(outcomes) then
        perform mark_erased(array[event]);
    elsif letter.state is distinct from 'DISCARDED'
          and exists (select from processed_event where event_id = event and state in ('UNSENT', 'SENDING')) then
        perform withdraw_email(event, 'WITHDRAWN', 'discarded before a restore', reopen => false);
        perform discard_dead_letters(array(select id from dead_letter where event_id = event),
                                     'notification-service', 'discarded according to the shop''s outbox', withdrawn => true);
    end if;
    return null;
end $$;

create trigger settle_by_outcome after insert on restored_outcome for each row execute function settle_by_outcome();
create trigger settle_by_outcome after insert on inbox for each row execute function settle_by_outcome();
create trigger settle_by_outcome after insert on dead_letter for each row execute function settle_by_outcome();
