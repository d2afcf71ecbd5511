-- The parts of enqueue.sql that matter only after data was lost, or for data of an earlier format.

-- Only its row type is used. Unlike a composite type, a view is dropped by the restore script of every release.
create view new_email as select * from json_to_recordset('[]') as email (
    place integer, event_id uuid, order_id uuid, type text, occurred_at timestamptz, reported_at timestamptz,
    sequence integer, follows uuid, copy_of uuid, replayed boolean, report_key uuid,
    taken_at timestamptz, recovered_from timestamptz,
    origin json, record_key text, payload text, headers text);

create function repeats_lost_request(email new_email) returns boolean
language plpgsql stable as $$
begin
    -- The email failed because order-service had lost its request, which the shop has now repeated.
    return exists (
        select from dead_letter
        where event_id = email.event_id and state = 'OPEN'
          and (cause = 'UNEXPECTED' and order_id <> email.order_id or reason = 'REQUEST_LOST'));
end $$;

create function is_still_to_be_sent(email new_email, ledger_state text) returns boolean
language plpgsql stable as $$
begin
    -- An email that is in the ledger and has left the inbox is ordinarily a duplicate: it is sent, erased,
    -- dead-lettered or discarded. These are the exceptions.
    if repeats_lost_request(email) then
        return true;
    elsif email.copy_of is not null then
        return false;
    elsif ledger_state = 'UNSENT' then
        -- Version 0.1.0 has replayed it through Kafka, or no dead letter has its payload.
        return email.replayed or not exists (
            select from dead_letter
            where event_id = email.event_id and state in ('OPEN', 'DISCARDED') and payload is distinct from '');
    end if;
    return ledger_state = 'SENDING'; -- its attempt has no result, and only a claim from the inbox can take it over
end $$;

create function account_for_lost_data(emails new_email[], added uuid[], unsent uuid[], repeated uuid[]) returns integer
language plpgsql as $$
declare
    completed bigint[];
    withheld integer;
begin
    -- enqueue.sql calls this after it has added the emails. The result is the number that became dead letters.
    -- On an ordinary day, only record_report in step 3 writes anything.

    -- 1. Mark the emails that may have been sent without a record.
    perform mark_possibly_sent(event_id, min(since))
    from unnest(emails) n, possibly_sent_since(coalesce(copy_of, event_id), occurred_at,
                                               reported_at => reported_at, taken_at => taken_at, recovered_from => recovered_from)
    group by event_id
    having event_id = any(added) and not exists (select from processed_event where event_id = n.event_id offset 0);

    -- 2. Complete the dead letters of events and requests that order-service had lost, and mark them as replayed.
    if unsent <> '{}' then
        with updated as (
            update dead_letter d
            set (order_id, payload, headers) = (
                    select order_id, decode(payload, 'base64'), cast(headers as json)
                    from unnest(emails) where event_id = d.event_id limit 1)
            where event_id = any(unsent)
              and (payload = '' or event_id = any(repeated))
            returning id
        )
        select array(table updated) into completed;
        perform replay_dead_letters(completed);
    end if;

    -- 3. Withhold a report that is known under another event id, as after a restore of orders.
    with reports as materialized (
        select withhold_repeated_report(event_id, record_report(report_key, event_id)) as is_withheld
        from unnest(emails)
        where report_key is not null and added <> '{}'
        group by report_key, event_id
        order by report_key, min(place)
    )
    select count(*) into withheld from reports where is_withheld;

    -- 4. Keep the time of each lost row of the shop's outbox, in case the ledger's own loss is detected only later.
    insert into unrecorded_event (event_id, occurred_at)
    select event_id, least(taken_at, recovered_from)
    from unnest(emails)
    where recovered_from is not null and copy_of is null
    order by event_id
    on conflict (event_id) do nothing;

    return withheld;
end $$;
