-- Adds a dead letter that does not come from the inbox. Only a later failure reopens one.
with given as materialized (
    select l.*, known.replays, case when known.id is null then l.event_id else known.event_id end is null as unreadable,
           :reopen and l.last_failed_at > known.last_failed_at as reopen
    from json_to_record(cast(:deadLetter as json)) as l (
        reference text, event_id uuid, order_id uuid, cause text, detail text, attempts integer,
        first_failed_at timestamptz, last_failed_at timestamptz, origin json,
        copy_partition integer, copy_offset bigint, record_key text, payload text, headers text)
    left join lateral (select * from dead_letter where reference = l.reference for update) known on true
), opened as materialized (
    select *, open_dead_letter(
        event_id, order_id, cause, detail, attempts, first_failed_at, last_failed_at, reopen,
        decode(record_key, 'base64'), decode(payload, 'base64'), cast(headers as json),
        origin ->> 'topic', cast(origin ->> 'partition' as integer),
        cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
        reference, copy_partition, copy_offset) as id
    from given
)
insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
select id, coalesce(replays, 0) + 1, last_failed_at, cause, detail, false
from opened
where id is not null and unreadable -- the attempts of an event are recorded already
on conflict do nothing
