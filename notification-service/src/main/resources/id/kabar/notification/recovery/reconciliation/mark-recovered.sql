with recovered as (
  update expected_event e
  set status = 'QUEUED', status_at = now(), recovered_at = now()
  where e.event_id = any (:ids) and e.status = 'MISSING'
    and (select verified from ledger_state)
    and (select status from expected_event_status(e.event_id)) is null
  returning e.event_id
), noted as (
  update reconciliation set recovered_at = now() where exists (select from recovered)
)
select event_id from recovered
