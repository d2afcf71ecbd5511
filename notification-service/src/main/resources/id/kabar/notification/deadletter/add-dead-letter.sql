-- Only a later failure reopens a dead letter. Attempts of readable events are already recorded.
with taken as (
    insert into dead_letter as d
        (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
         origin_topic, origin_partition, origin_offset, origin_at,
         dead_letter_partition, dead_letter_offset, record_key, payload, headers)
    select reference, event_id, order_id, cause, detail, 'OPEN', attempts, first_failed_at, last_failed_at,
           origin ->> 'topic', cast(origin ->> 'partition' as integer),
           cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
           copy_partition, copy_offset, decode(record_key, 'base64'), decode(payload, 'base64'),
           cast(headers as json)
    from json_to_record(cast(:deadLetter as json)) as l (
        reference text, event_id uuid, order_id uuid, cause text, detail text, attempts integer,
        first_failed_at timestamptz, last_failed_at timestamptz, origin json,
        copy_partition integer, copy_offset bigint, record_key text, payload text, headers text)
    on conflict (reference) do update
    set cause = excluded.cause,
        detail = excluded.detail,
        state = 'OPEN',
        attempts = excluded.attempts,
        last_failed_at = excluded.last_failed_at,
        dead_letter_partition = excluded.dead_letter_partition,
        dead_letter_offset = excluded.dead_letter_offset,
        settled_at = null
    where :again and excluded.last_failed_at > d.last_failed_at
    returning d.*
)
insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
select id, replays + 1, last_failed_at, cause, detail, false
from taken
where event_id is null
on conflict do nothing
