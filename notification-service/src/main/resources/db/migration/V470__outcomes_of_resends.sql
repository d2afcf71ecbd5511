-- An email and the resends of it, which share one row of the shop's outbox.
create function with_resends(email uuid) returns table (event_id uuid, resent_at timestamptz) language sql stable as $$
    select email, cast('-infinity' as timestamptz)
    union all
    select event_id, at from resend where original_id = email
$$;

-- The outcome for an email's row: "sent" if it or any resend is, else "failed" likewise, else that of the latest of them.
create function email_outcome(email uuid) returns table (outcome text) language sql stable as $$
    select own.outcome
    from with_resends(email) e
    left join lateral (select * from processed_event where event_id = e.event_id offset 0) p on true
    left join lateral (select * from dead_letter where event_id = e.event_id limit 1) d on true
    cross join lateral (
        select case when p.copy_of is not null then null
                    when is_reported_failure(d.cause) and (d.state <> 'RESOLVED' or exists ( -- a resend has closed it
                        select from resend where original_id = email and at > e.resent_at and at <= d.settled_at offset 0))
                        then 'failed'
                    when p.state in ('SENT', 'ERASED') then lower(p.state)
                    -- Without a payload, the event was lost, and it is sent when the shop reports it again.
                    when (select status from email_status(e.event_id)) = 'DISCARDED' and d.payload is distinct from ''
                        then 'discarded'
               end as outcome
        offset 0) own
    -- An original that the ledger has pruned may have been sent.
    where e.event_id = email or own.outcome = 'sent' or exists (select from processed_event where event_id = email offset 0)
    order by array_position('{sent, failed}', own.outcome), e.resent_at desc
    limit 1
$$;

-- Version 0.5.0 has left "discarded" or "failed" in these rows.
insert into finished_email (event_id) select event_id from resend;

-- A restore adds the ledger row long after the email was sent, so the time of the shop's row counts too.
create or replace function mark_sent_by_evidence(event uuid, message text, accepted_at timestamptz) returns boolean
language plpgsql as $$
begin
    perform from inbox where event_id = event and due_at <= now() for update;
    update processed_event
    set state = 'SENT', owner = null, claim_expires_at = null, unsent_claim = null,
        unknown_since = null, unknown_provider = null, closed_at = null,
        provider = split_part(unknown_provider, '@', 1), provider_message_id = message,
        sent_at = least(now(), greatest(accepted_at, unknown_since, (
            select at from first_occurrence(coalesce(copy_of, event), least(created_at, paid_at)))))
    where event_id = event and state <> 'SENT';
    if not found then
        return false;
    end if;
    delete from inbox where event_id = event;
    perform resolve_dead_letters(array[event]);
    return true;
end $$;

-- Leaves an email to a person after a restore. Its row may be stale, so the email may have been replayed and sent since.
create function settle_by_attention(event uuid, reason_in_row text) returns void language plpgsql as $$
declare
    entry constant processed_event := (select p from processed_event p where event_id = event);
    letter constant dead_letter := (select d from dead_letter d where reference = 'event:' || event);
begin
    -- A dead letter is newer than its row if the ledger has lost nothing of it, or an operator has forced a replay since.
    if entry.state in ('SENT', 'ERASED') or letter.id is not null and (entry.unknown_since is null or not exists (
        select from possibly_sent_since(event, least(coalesce(entry.paid_at, '-infinity'), entry.received_at)))) then
        return;
    end if;

    if exists (select from inbox where event_id = event) then
        update processed_event set unknown_since = least(paid_at, now()), unknown_provider = 'unknown'
        where event_id = event and unknown_since is null;
        perform withdraw_email(event, 'OUTCOME_UNKNOWN', format(
            'According to the shop''s outbox, the email needed a person (%s) before a restore. It may have been sent since. '
            'Check its address, because a resend to another one may be lost', reason_in_row), reopen => true)
        from processed_event where event_id = event and state in ('UNSENT', 'SENDING') for update;
        update dead_letter set reason = 'RECORD_LOST' where event_id = event and state = 'OPEN';
    elsif letter.state = 'OPEN' and letter.cause <> 'OUTCOME_UNKNOWN' then
        -- It keeps its cause. Without a provider it has no valid idempotency key, which every automatic retry requires.
        update processed_event set unknown_provider = 'unknown' where event_id = event and unknown_since is not null;
    end if;
end $$;

-- Applies "sent" or "failed" from an email's row to the latest of the email and its resends.
create function settle_as_sent(original uuid, latest uuid, in_row text, lost_until timestamptz) returns void
language plpgsql as $$
declare
    in_ledger constant text := (select outcome from email_outcome(original));
    failure constant dead_letter := (
        select d from dead_letter d where reference = 'event:' || latest and is_reported_failure(cause));
begin
    if in_ledger = in_row then
        if in_row = 'failed' then
            insert into finished_email (event_id) values (original); -- outranks "sent" in a duplicate row
            perform settle_by_attention(latest, 'BOUNCED'); -- a resend may be waiting
        end if;
        return;
    end if;

    -- Each of the two outcomes can follow the other, so the ledger's stays if the row cannot have had it.
    if in_ledger in ('sent', 'failed') and (latest <> original or failure.id is not null) then
        if failure.last_failed_at > lost_until
           or exists (select from finished_email join with_resends(original) using (event_id)) then
            insert into finished_email (event_id) values (original);
            return;
        end if;
    end if;

    if mark_sent_by_evidence(latest, '', 'epoch') then
        update processed_event
        set warnings = 'This is the earliest possible time. After a restore, only the shop''s outbox shows that the email or a resend of it was sent. A resend may have gone to another address.'
        where event_id = latest;
    end if;
    if in_row = 'failed' then
        perform open_dead_letter(latest, order_id, 'BOUNCED', 'According to the shop''s outbox, the email failed after it was sent',
                                 1, now(), now(), reopen => true)
        from processed_event where event_id = latest;
    elsif failure.id is not null then
        -- The dead letter keeps the failure's text. With its report, the email would still count as undelivered.
        delete from delivery_report where id = any(array(select id from standing_failure where event_id = latest));
        update dead_letter set state = 'RESOLVED', settled_at = now() where id = failure.id;
        update processed_event
        set warnings = concat_ws(E'\n', warnings, 'It failed, and according to the shop''s outbox was resent or delivered before a restore.')
        where event_id = latest;
    end if;
end $$;

-- Runs when both an email and its outcome are here, whichever arrives last. Duplicate rows may have different outcomes.
create or replace function settle_by_outcome() returns trigger language plpgsql set enable_seqscan = off as $$
declare
    event constant uuid := new.event_id;
    outcomes constant text[] := array(select outcome from restored_outcome where event_id = event);
    lost timestamptz;
    latest uuid;
begin
    if outcomes = '{}' then
        return null;
    end if;
    perform add_waiting_to_ledger(event);
    if not exists (select from processed_event where event_id = event) then
        return null;
    end if;
    delete from restored_outcome where event_id = event;
    -- The row says nothing new about a resend that follows the lost period.
    lost := (select coalesce(lost_until, '-infinity') from ledger_checkpoint where only_row);
    latest := (select event_id from with_resends(event) where resent_at <= lost order by resent_at desc limit 1);
    perform add_waiting_to_ledger(latest);

    if outcomes && '{sent, failed}' then
        perform settle_as_sent(event, latest, case when 'failed' = any(outcomes) then 'failed' else 'sent' end, lost);
    elsif 'erased' = any(outcomes) then
        -- If the ledger has the erasure, the latest resend has followed it.
        perform mark_erased(array[latest])
        where not exists (select from with_resends(event) join processed_event using (event_id) where state = 'ERASED');
        perform mark_erased(array[event]);
    elsif 'discarded' <> all(outcomes) then
        -- The next posts correct the row if the ledger knows better.
        insert into finished_email (event_id) values (event);
        insert into attention_outcome values (event, split_part(outcomes[1], ' ', 2))
        on conflict (event_id) do update set reason = excluded.reason;
        perform settle_by_attention(latest, split_part(outcomes[1], ' ', 2));
    elsif not exists (select from dead_letter where event_id = event and state = 'DISCARDED')
          and exists (select from processed_event where event_id = event and state in ('UNSENT', 'SENDING')) then
        perform withdraw_email(event, 'WITHDRAWN', 'discarded before a restore', reopen => false);
        perform discard_dead_letters(array(select id from dead_letter where event_id = event),
                                     'notification-service', 'discarded according to the shop''s outbox', withdrawn => true);
    elsif latest <> event then
        -- The resend may have been discarded, or have followed the discard.
        perform settle_by_attention(latest, 'it or this resend was discarded');
    end if;
    return null;
end $$;
