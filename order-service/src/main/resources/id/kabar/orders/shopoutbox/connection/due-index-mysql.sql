-- The statement that creates kabar_outbox_due, if the table has no equivalent index.
with existing as (
  select lower(index_name) as name,
         -- Each product runs only its own conditional comment.
         min(true /*!80000 and is_visible = 'YES' */ /*M!100600 and ignored = 'NO' */) as enabled,
         lower(group_concat(coalesce(column_name, ''), ' ', collation order by seq_in_index)) as parts
  from information_schema.statistics
  where table_schema = database() and table_name = 'kabar_outbox'
  group by index_name)
select concat_ws(' ', 'alter table kabar_outbox add index',
                 -- If the name is taken, the server chooses another.
                 if(exists (select 1 from existing where name = 'kabar_outbox_due'), null, 'kabar_outbox_due'),
                 '(status, due_ms, id)')
from information_schema.tables
where table_schema = database() and table_name = 'kabar_outbox' and table_type <> 'VIEW'
  and not exists (
    select 1 from existing
    -- InnoDB appends the primary key to every index.
    where enabled and concat_ws(',', parts, (select parts from existing where name = 'primary'))
                      regexp '^status .,(due_ms a,id a|due_ms d,id d)')
