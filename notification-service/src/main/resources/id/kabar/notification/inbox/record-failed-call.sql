-- The mark of a shared refusal outlasts other failures, such as an outage, but not the recipient's own fault.
insert into failed_call as f (event_id, at, recipient, blames_recipient, signature, signature_since, witness)
select event_id, now(), cast(:recipient as smallint), :blamesRecipient, cast(:signature as integer), now(), cast(:witness as smallint)
from processed_event
where event_id = :event
on conflict (event_id) do update
set at = excluded.at, recipient = excluded.recipient, blames_recipient = excluded.blames_recipient,
    signature = excluded.signature, witness = excluded.witness,
    signature_since = case when f.signature = excluded.signature then f.signature_since else now() end,
    shared_at = case when f.recipient is not distinct from excluded.recipient
                          and (f.signature = excluded.signature or not excluded.blames_recipient)
                     then f.shared_at
                end
