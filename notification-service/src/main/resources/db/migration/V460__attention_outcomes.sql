create table attention_outcome (event_id uuid primary key, reason text, post_at timestamptz not null default now());
create index attention_outcome_due on attention_outcome (post_at);

-- Leaves an email to a person after a restore. Its row may be stale, so the email may have been replayed and sent since.
create function settle_by_attention(event uuid, reason_in_row text) returns void language plpgsql as $$
declare
    entry constant processed_event := (select p from processed_event p where event_id = event);
    letter constant dead_letter := (select d from dead_letter d where reference = 'event:' || event);
    queued constant boolean := exists (select from inbox where event_id = event);
begin
    if entry.event_id is null then
        return;
    end if;
    -- The next posts correct the row if the ledger knows better.
    insert into finished_email (event_id) values (event);
    insert into attention_outcome values (event, reason_in_row) on conflict (event_id) do update set reason = excluded.reason;

    -- A dead letter is newer than its row if the ledger has lost nothing of it, or an operator has forced a replay since.
    if entry.state in ('SENT', 'ERASED') or letter.id is not null and (entry.unknown_since is null or not exists (
        select from possibly_sent_since(event, least(coalesce(entry.paid_at, '-infinity'), entry.received_at)))) then
        return;
    end if;

    if queued then
        update processed_event set unknown_since = least(paid_at, now()), unknown_provider = 'unknown'
        where event_id = event and unknown_since is null;
        perform withdraw_email(event, 'OUTCOME_UNKNOWN', format(
            'According to the shop''s outbox, the email needed a person (%s) before a restore. It may have been sent since',
            reason_in_row), reopen => true)
        from processed_event where event_id = event and state in ('UNSENT', 'SENDING') for update;
        update dead_letter set reason = 'RECORD_LOST' where event_id = event and state = 'OPEN';
    elsif letter.state = 'OPEN' and letter.cause <> 'OUTCOME_UNKNOWN' then
        -- It keeps its cause. Without a provider it has no valid idempotency key, which every automatic retry requires.
        update processed_event set unknown_provider = 'unknown' where event_id = event and unknown_since is not null;
    end if;
end $$;

-- Runs when both an email and its outcome are here, whichever arrives last. Duplicate rows may have different outcomes.
create or replace function settle_by_outcome() returns trigger language plpgsql set enable_seqscan = off as $$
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
    elsif 'discarded' <> all(outcomes) then
        perform settle_by_attention(event, split_part(outcomes[1], ' ', 2));
    elsif letter.state is distinct from 'DISCARDED'
          and exists (select from processed_event where event_id = event and state in ('UNSENT', 'SENDING')) then
        perform withdraw_email(event, 'WITHDRAWN', 'discarded before a restore', reopen => false);
        perform discard_dead_letters(array(select id from dead_letter where event_id = event),
                                     'notification-service', 'discarded according to the shop''s outbox', withdrawn => true);
    end if;
    return null;
end $$;
