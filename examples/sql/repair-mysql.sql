-- Restores the key and the numbering of kabar_outbox on MySQL 8 and MariaDB: docs/operations/lost-key.md.
-- Do not run it if your application or a trigger assigns the ids: a second counter makes the shop's inserts fail.
-- Run it in one session, as the table's owner. It can be repeated. Inserts wait until it ends.
set autocommit = 0, sql_safe_updates = 0, lock_wait_timeout = 30;

set @statement = if(
  exists (select 1 from information_schema.columns
          where table_schema = database() and table_name = 'kabar_outbox' and column_name = 'outcome'),
  'do 0', 'alter table kabar_outbox add column outcome text');
prepare alteration from @statement;
execute alteration;

set @missing = (
  select group_concat(', add ', definition separator '')
  from (select 'PRIMARY' as name, 'id' as needs, 'primary key (id)' as definition
        union select 'kabar_outbox_due', 'due_ms', 'index kabar_outbox_due (status, due_ms, id)'
        union select 'kabar_outbox_order', 'order_number', 'index kabar_outbox_order (status, order_number)'
        union select 'kabar_outbox_reference', 'reference_digest', 'index kabar_outbox_reference (reference_digest)'
        union select 'kabar_outbox_correction', 'type', 'index kabar_outbox_correction (status, type(10))') wanted
  where cast(needs as binary) in (
      select column_name from information_schema.columns where table_schema = database() and table_name = 'kabar_outbox')
    and cast(name as binary) not in (
      select index_name from information_schema.statistics
      where table_schema = database() and table_name = 'kabar_outbox' and column_name <> 'my_row_id'));

-- MySQL can give an invisible key to a table that is imported without one.
set @invisible = (
  select ', drop primary key, drop column my_row_id' from information_schema.columns
  where table_schema = database() and table_name = 'kabar_outbox' and column_name = 'my_row_id');

drop temporary table if exists kabar_shared;
create temporary table kabar_shared (id bigint primary key);
lock tables kabar_outbox write;
insert into kabar_shared select 0 union select id from kabar_outbox where id <> 0 group by id having count(*) > 1;
set @now = unix_timestamp() * 1000;

-- Up to 0.7.0, Kabar marked all rows of an id alike, so their status proves nothing. Kabar ignores a repeated report.
update kabar_outbox
set warnings = if(status = 'done', null, warnings),
    status = 'waiting', error = null, order_number = null, outcome = null, due_ms = 0, waited_ms = 0
where coalesce(id, 0) in (select id from kabar_shared) and payload is not null and coalesce(type, '') not like 'kabar-%';

update kabar_outbox
set status = if(outcome is null, 'failed', 'done'), due_ms = if(outcome is null, 0, @now), waited_ms = 0, order_number = null,
    error = 'This row had no id of its own, and its payload is gone. Without an outcome, its email may be unsent.'
where coalesce(id, 0) in (select id from kabar_shared) and payload is null and coalesce(type, '') not like 'kabar-%';

-- Kabar's own rows are no reports. Once overwritten, they cannot be recovered.
update kabar_outbox
set status = 'done', error = 'overwritten', payload = null, due_ms = @now, waited_ms = 0
where coalesce(id, 0) in (select id from kabar_shared) and type like 'kabar-%'
  and (not error <=> 'recorded' or warnings like 'taken:%');

-- Up to 2.2.0, the WooCommerce plugin also gave an email to WordPress if its row got no id.
update kabar_outbox
set status = 'done', error = 'left to WordPress', warnings = null, payload = null, due_ms = @now
where coalesce(id, 0) = 0 and type = 'email' and payload like '{"kind":"wc-%';

-- A repeated import copies rows. With a new id, the copy of a correction would win over newer ones.
set @seen = '';
update kabar_outbox
set error = if(md5(concat_ws('|', id, created_at, type, payload)) = cast(@seen as binary), 'copy',
               if((@seen := md5(concat_ws('|', id, created_at, type, payload))) = '', '', error))
where id <> 0 and id in (select id from kabar_shared) and status = 'waiting'
order by id, created_at, type, md5(payload);
update kabar_outbox set id = 0, status = 'done', payload = null, due_ms = @now where status = 'waiting' and error = 'copy';

-- The oldest row of each id keeps it. The others follow the highest id by age, because ids rank corrections.
set @last = (select greatest(coalesce(max(id), 0), 0) from kabar_outbox), @previous = 0;
update kabar_outbox
set id = if(id = @previous, 0, @previous := id)
where id in (select id from kabar_shared)
order by id, created_at;
update kabar_outbox set id = (@last := @last + 1) where coalesce(id, 0) = 0 order by created_at;
commit;

set @statement = concat_ws('',
  'alter table kabar_outbox modify id bigint not null auto_increment', @invisible, @missing, ', auto_increment = ', @last + 1);
prepare alteration from @statement;
execute alteration;
unlock tables;
set autocommit = 1;
