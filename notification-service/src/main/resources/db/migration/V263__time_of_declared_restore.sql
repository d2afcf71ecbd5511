-- Called by restore.sh while the service is stopped. Nothing that occurs afterwards can have been sent, although
-- order-service may start, and apply the rows of the outage, before the ledger is verified.
create function declare_restore() returns void language sql as $$
    update public.ledger_checkpoint
    set server = 'restored', restore_declared_at = now(), lost_until = greatest(lost_until, now())
$$;
