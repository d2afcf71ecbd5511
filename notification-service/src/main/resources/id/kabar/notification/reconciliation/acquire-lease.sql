-- The upper bound ends a lease that was taken before the clock was set back.
update reconciliation
set leased_by = :instance, leased_at = now()
where leased_by is null or leased_by = :instance
  or leased_at not between now() - cast(:lease as interval) and now() + cast(:lease as interval)
returning leased_at
