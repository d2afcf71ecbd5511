-- Finishes the expired emails that wait or have failed. Only a verified ledger shows which of them may have been sent.
with ledger as materialized (
    select ledger_status(server, position, :seen) <> 'UNVERIFIED' as verified from ledger_checkpoint where only_row
), waiting as materialized (
    select event_id
    from inbox i
    where expires_at <= now() and (select verified from ledger)
      and not exists (
          select from processed_event
          where event_id = i.event_id and claim_is_live(claim_expires_at, cast(:lifetime as interval))
          offset 0)
    order by expires_at
    limit :limit
    for update skip locked
), failed as materialized ( -- not a bounce: that email was sent
    select event_id
    from dead_letter d
    where state = 'OPEN' and email_expiry(payload) <= now() and (select verified from ledger)
      and not exists (select from inbox where event_id = d.event_id offset 0)
      and exists (select from processed_event where event_id = d.event_id and state = 'UNSENT' for update skip locked)
    order by email_expiry(payload)
    limit :limit
    for update skip locked
)
select expire_dead_letters(array(
    select event_id from failed
    union all
    select event_id from waiting
    where case when take_over_email(event_id, cast(:lifetime as interval))
               then withdraw_email(event_id, 'WITHDRAWN', 'expired while it was waiting', reopen => false)
          end))
