with held as ( -- the end of each run renews the lease, and a recent renewal need not be repeated
    select from reconciliation
    where leased_by = :instance and leased_at between now() - cast(:lease as interval) / 2 and now()
), taken as ( -- the upper bound ends a lease that was taken before the clock was set back
    update reconciliation
    set leased_by = :instance, leased_at = now()
    where not exists (select from held)
      and (leased_by is null or leased_by = :instance
           or leased_at not between now() - cast(:lease as interval) and now() + cast(:lease as interval))
    returning true
)
select now()
where exists (select from held) or exists (select from taken)
