-- Adds reference_digest and its index. Inserts queue behind this change, so it gives up soon. It can be repeated.
-- A concurrent build would wait for every snapshot, including that of a dump or of the migration tool itself.
do 'declare
  timeout text := current_setting(''lock_timeout'');
  valid boolean := (select indisvalid from pg_index
                    where indrelid = ''kabar_outbox''::regclass and indexrelid = to_regclass(''kabar_outbox_reference''));
begin
  if valid then return; end if;
  set local lock_timeout = ''3s'';
  alter table kabar_outbox add column if not exists reference_digest varchar(64);
  if not valid then drop index kabar_outbox_reference; end if;
  create index if not exists kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
  perform set_config(''lock_timeout'', timeout, true);
end';
