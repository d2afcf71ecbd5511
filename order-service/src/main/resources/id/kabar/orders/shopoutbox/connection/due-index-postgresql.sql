-- The statement that creates kabar_outbox_due, if the table or a partition has no equivalent index.
select concat_ws(' ', 'create index',
                 -- A partitioned table does not support it.
                 case when t.relkind = 'r' then 'concurrently' end,
                 -- If the name is taken, as after a failed build, PostgreSQL chooses another.
                 case when to_regclass('kabar_outbox_due') is null then 'kabar_outbox_due' end,
                 'on kabar_outbox (status, due_ms, id)')
from pg_class t
where t.oid = 'kabar_outbox'::regclass
  and exists (
    select from pg_class stored
    where stored.oid in (select t.oid union select relid from pg_partition_tree(t.oid))
      and stored.relkind = 'r'
      and not exists (
        select from pg_index
        where indrelid = stored.oid and indisvalid and indpred is null
          and pg_get_indexdef(indexrelid) ~ 'USING btree [(]status( \w+)*, (due_ms, id|due_ms DESC, id DESC)[,)]'))
