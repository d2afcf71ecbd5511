-- The update comes first, so that concurrent writers queue instead of deadlocking, and commit in the order of their
-- revisions.
with revised as (
    update corrected_order_state set revision = revision + 1 returning revision
), entry as (
    select *
    from revised, json_to_recordset(cast(:entries as json)) as e (id uuid, erased boolean, digest text, confirmed_at timestamptz)
), confirmed as (
    insert into confirmed_address as c (order_key, digest, confirmed_at)
    select id, digest, confirmed_at from entry where digest is not null order by id
    on conflict (order_key) do update
    set digest = excluded.digest, confirmed_at = excluded.confirmed_at
    -- A restored order-service lists an older state, which must not replace the later one.
    where excluded.confirmed_at >= c.confirmed_at and excluded is distinct from c
    returning order_key
)
insert into corrected_order as c (order_id, erased, revision)
select id, erased, revision from entry
on conflict (order_id) do update
set erased = c.erased or excluded.erased, revision = excluded.revision
where excluded.erased and not c.erased or c.order_id in (table confirmed)
