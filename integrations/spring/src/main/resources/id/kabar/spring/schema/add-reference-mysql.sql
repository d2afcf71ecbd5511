-- Adds the column of EmailStatuses to an older table. MySQL has no "add column if not exists".
set @kabar_change = if(
  exists(select 1 from information_schema.columns
         where table_schema = database() and table_name = 'kabar_outbox' and column_name = 'reference_digest'),
  'do 0',
  'alter table kabar_outbox add column reference_digest varchar(64), add index kabar_outbox_reference (reference_digest)');
prepare kabar_change from @kabar_change;
execute kabar_change;
deallocate prepare kabar_change;
