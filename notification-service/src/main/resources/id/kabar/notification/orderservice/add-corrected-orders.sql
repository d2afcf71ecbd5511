-- The update comes first, so that concurrent writers queue instead of deadlocking, and commit in the order of their
-- revisions.
with revised as (
    update corrected_order_state set revision = revision + 1 returning revision
)
insert into corrected_order as c (order_id, erased, revision)
select distinct id, :erased, revision
from revised, unnest(:ids) as id
on conflict (order_id) do update
set erased = true, revision = excluded.revision
where excluded.erased and not c.erased
