-- Adds the emails that are not waiting, sent, dead-lettered or discarded. The shop's copy follows its original.
with arrived as materialized (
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
), fresh as materialized (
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
), replayed as ( -- the dead letter of an event or request that order-service had lost
    update dead_letter d
    set (order_id, payload, headers) = (
            select order_id, decode(payload, 'base64'), cast(headers as json)
            from fresh where event_id = d.event_id limit 1)
    where event_id = any(array(select event_id from fresh where state = 'UNSENT'))
      and (payload = '' or event_id = any(array(select event_id from fresh where request_was_lost)))
    returning id
), added as (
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
    returning event_id, copy_of, occurred_at
), backdated as materialized ( -- may repeat a report of which a restore has left no trace, not even in Kafka
    select event_id, min(recovered_from) as recovered_from,
           min(least(taken_at, recovered_from, case when reported_at <= restore_declared_at then reported_at end)) as reported_at
    from fresh, (select restore_declared_at, lost_until from ledger_checkpoint where only_row) c
    where reported_at <= restore_declared_at or taken_at <= lost_until or recovered_from is not null
    group by event_id
), in_doubt as materialized ( -- redelivered after the ledger lost the period in which it may have been sent
    select mark_possibly_sent(event_id, case
               -- An earlier installation derived other event ids, so no idempotency key is valid.
               when recovered_from < (select covered_from from reconciliation) then 'epoch' else earliest.at end)
    from added a
    left join backdated using (event_id),
    first_occurrence(coalesce(copy_of, event_id), least(occurred_at, reported_at)) earliest
    where (earliest.at <= (select lost_until from ledger_checkpoint) or recovered_from is not null)
      and not exists (select from processed_event where event_id = a.event_id offset 0)
), queued as materialized (
    select (select count(*) from added) as added, (select count(*) from in_doubt) as in_doubt,
           replay_dead_letters(array(select id from replayed))
), repeated as materialized ( -- the same report under another event id, as after a restore of orders
    select withhold_repeated_report(event_id, record_report(report_key, event_id)) as withheld
    from fresh
    where report_key is not null and (select added > 0 from queued) -- which therefore runs first
    group by report_key, event_id
    order by report_key, min(place)
)
select added, (select count(*) from repeated where withheld) as withheld
from queued
