create table reported_email (
    report_key     uuid primary key,
    event_id       uuid not null,
    other_event_id uuid,
    received_at    timestamptz not null default now()
);

create index reported_email_by_age on reported_email (received_at);

-- Older versions recorded no keys, so their latest events are read from Kafka once.
alter table reconciliation add column older_reports_from timestamptz;
update reconciliation set older_reports_from = now() - interval '3 days' where exists (select from processed_event);

-- Returns another event id of the same report, if one is known. Call it in the order of the keys, which it locks.
create function record_report(report uuid, event uuid) returns uuid language plpgsql as $$
declare
    other uuid;
begin
    insert into reported_email as r (report_key, event_id)
    values (report, event)
    on conflict (report_key) do update
    set other_event_id = coalesce(nullif(event, r.event_id), r.other_event_id), received_at = now()
    returning coalesce(nullif(r.event_id, event), r.other_event_id) into other;
    return other;
end $$;

-- Gives a waiting email an unknown outcome that no idempotency key covers, because the other event has another key.
create function withhold_repeated_report(event uuid, other uuid) returns boolean language plpgsql strict as $$
declare
    entry processed_event;
begin
    perform from inbox i
    where event_id = event and not exists (select from corrected_order where order_id = i.order_id and erased)
    for update;
    if not found then
        return false;
    end if;
    perform add_waiting_to_ledger(event);
    update processed_event
    set unknown_since = coalesce(unknown_since, now()), unknown_provider = 'unknown',
        first_failed_at = coalesce(first_failed_at, now()), last_failed_at = now()
    where event_id = event and state = 'UNSENT'
    returning * into entry;
    return found and move_to_dead_letters(
        entry, 'OUTCOME_UNKNOWN', 'REPORTED_AGAIN',
        format('The same order number, kind and reference were also reported as event %s (its status then: %s), '
               'as happens after a restore of orders. This email was not sent; check whether that one arrived',
               other, coalesce((select status from email_status(other)), 'not recorded')),
        reopen => true);
end $$;
