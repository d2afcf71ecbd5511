-- One statement, so that the marks and the checkpoint are lost together or not at all.
with checkpoint as materialized (
    select advance_checkpoint(:seen, :providerInUse) as position,
           ledger_status(server, position, :seen) = 'RECONCILIATION_OFF' as unused
    from ledger_checkpoint
)
update processed_event
set unsent_claim = null,
    unknown_since = coalesce(unknown_since, now()),
    unknown_provider = case when unknown_since is null then :provider else unknown_provider end
where event_id = any(:events)
  and event_id::text || owner = any(:claims)
  and claim_is_live(claim_expires_at, cast(:lifetime as interval))
  and (select position is not null or unused from checkpoint)
returning event_id::text || owner as claim, (select position from checkpoint) as position
