-- Adds reference_digest and its index. Inserts queue behind this change, so it gives up soon. It can be repeated.
set @kabar_change = concat_ws(', ',
  (select if(count(*), null, 'add column reference_digest varchar(64)') from information_schema.columns
   where table_schema = database() and table_name = 'kabar_outbox' and column_name = 'reference_digest'),
  (select if(count(*), null, 'add index kabar_outbox_reference (reference_digest)') from information_schema.statistics
   where table_schema = database() and table_name = 'kabar_outbox' and index_name = 'kabar_outbox_reference'));
set @kabar_change = if(@kabar_change = '', 'do 0', concat('alter table kabar_outbox ', @kabar_change));
prepare kabar_change from @kabar_change;
set @kabar_timeout = @@lock_wait_timeout, lock_wait_timeout = 3;
execute kabar_change;
set lock_wait_timeout = @kabar_timeout;
deallocate prepare kabar_change;
