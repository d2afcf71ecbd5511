-- Records another failed attempt to read a dead letter.
with failed as (
    update dead_letter
    set replays = replays + 1, attempts = attempts + 1, last_failed_at = now(), detail = cast(:detail as text)
    where id = :id and state = 'OPEN'
    returning id, replays, cause
)
insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
select id, replays + 1, now(), cause, :detail, false
from failed
on conflict do nothing
