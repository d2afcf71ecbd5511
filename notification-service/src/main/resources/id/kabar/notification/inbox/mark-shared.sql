-- Marks all emails that got this refusal, once it has enough witnesses.
with same as materialized (
    select event_id, witness, shared_at
    from (select * from failed_call
          where signature = :signature and at > now() - cast(:period as interval)
          order by at desc
          limit 1000) latest
    where not :onlyInARow
       or signature_since > (select last_accepted_at())
       or (shared_at is not null and not blames_recipient)
)
update failed_call
set shared_at = now()
where event_id = any(array(select event_id from same where shared_at is null))
  and (select count(distinct witness) >= :several from same)
