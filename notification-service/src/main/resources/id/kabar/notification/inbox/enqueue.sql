-- Adds the emails that are not waiting, sent, dead-lettered or discarded. The shop's copy follows its original.
with arrived as materialized ( -- 1. Read those that are not waiting, with their state in the ledger.
    select n.*, p.state,
           p.state is not null and exists ( -- order-service had lost the request, and the shop has repeated it
               select from dead_letter
               where event_id = n.event_id and state = 'OPEN'
                 and (cause = 'UNEXPECTED' and order_id <> n.order_id or reason = 'REQUEST_LOST')
               offset 0) as request_was_lost
    from json_to_recordset(cast(:emails as json)) as n (
        place integer, event_id uuid, order_id uuid, type text, occurred_at timestamptz, reported_at timestamptz,
        sequence integer, follows uuid, copy_of uuid, replayed boolean, report_key uuid,
        taken_at timestamptz, recovered_from timestamptz,
        origin json, record_key text, payload text, headers text)
    left join lateral (
        select state from processed_event where event_id = coalesce(n.copy_of, n.event_id) offset 0) p on true
    where not exists (select from inbox where event_id = coalesce(n.copy_of, n.event_id) offset 0)
), fresh as materialized ( -- 2. Keep those that are still to be sent.
    select *
    from arrived n
    where case when state is null or request_was_lost then true
               when copy_of is not null then false
               when state = 'UNSENT' then replayed or not exists (
                   select from dead_letter
                   where event_id = n.event_id and state in ('OPEN', 'DISCARDED') and payload is distinct from ''
                   offset 0)
               else state = 'SENDING'
          end
), added as ( -- 3. Add them to the inbox.
    insert into inbox
        (event_id, order_id, since, due_at, type, occurred_at, sequence, follows, copy_of,
         origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
    select event_id, order_id, now(), now(), type, occurred_at, sequence, follows, copy_of,
           origin ->> 'topic', cast(origin ->> 'partition' as integer),
           cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
           decode(record_key, 'base64'), decode(payload, 'base64'), cast(headers as json)
    from fresh
    order by place
    on conflict (event_id) do nothing
    returning event_id
), in_doubt as materialized ( -- 4. Mark those that may have been sent without a record.
    select mark_possibly_sent(event_id, min(since))
    from fresh n, possibly_sent_since(coalesce(copy_of, event_id), occurred_at,
                                      reported_at => reported_at, taken_at => taken_at, recovered_from => recovered_from)
    group by event_id
    having event_id in (table added) and not exists (select from processed_event where event_id = n.event_id offset 0)
), remembered as ( -- 5. Keep the time of each lost row, in case the ledger's own loss is detected only later.
    insert into unrecorded_event (event_id, occurred_at)
    select event_id, least(taken_at, recovered_from)
    from fresh
    where recovered_from is not null and copy_of is null
    order by event_id
    on conflict (event_id) do nothing
), completed as ( -- 6. Complete the dead letters of events and requests that order-service had lost.
    update dead_letter d
    set (order_id, payload, headers) = (
            select order_id, decode(payload, 'base64'), cast(headers as json)
            from fresh where event_id = d.event_id limit 1)
    where event_id = any(array(select event_id from fresh where state = 'UNSENT'))
      and (payload = '' or event_id = any(array(select event_id from fresh where request_was_lost)))
    returning id
), queued as materialized ( -- 7. Mark those as replayed. The counts make steps 3 and 4 run first.
    select (select count(*) from added) as added, (select count(*) from in_doubt) as in_doubt,
           replay_dead_letters(array(select id from completed))
), repeated as materialized ( -- 8. Withhold a report that is known under another event id, as after a restore of orders.
    select withhold_repeated_report(event_id, record_report(report_key, event_id)) as withheld
    from fresh
    where report_key is not null and (select added > 0 from queued) -- which therefore runs first
    group by report_key, event_id
    order by report_key, min(place)
)
select added, (select count(*) from repeated where withheld) as withheld
from queued
