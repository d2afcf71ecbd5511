-- Returns the age of the mark. An expired mark is removed, so that only a person replays the dead letter.
with expired as (
    update failed_call
    set shared_at = null,
        -- A probe that continues a suspension keeps waiting, and the next probe is compared with its signature.
        signature = case when exists (select from provider where refusal is not null or quota and shut_until is not null)
                         then signature
                    end
    where event_id = :event and shared_at <= now() - cast(:period as interval)
)
select floor(extract(epoch from now() - shared_at) * 1000)::bigint
from failed_call
where event_id = :event and shared_at is not null
