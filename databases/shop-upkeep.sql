-- For development only: upgrades the table of the sample database shop, and grants it to Kabar whenever an application
-- creates it again, as "php artisan migrate:fresh" does. A superuser runs this script, any number of times.
alter table kabar_outbox add column if not exists outcome text, add column if not exists reference_digest varchar(64);
create index if not exists kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;

-- The function has its own schema, because migration tools empty the schema public.
create schema if not exists kabar_sample;

-- Default privileges would also grant the application's other tables.
create or replace function kabar_sample.grant_outbox() returns event_trigger language plpgsql as $$
begin
  if exists (select from pg_event_trigger_ddl_commands() where object_identity = 'public.kabar_outbox') then
    grant select, insert, update, delete on public.kabar_outbox to kabar;
  end if;
end
$$;

drop event trigger if exists kabar_grant_outbox;
create event trigger kabar_grant_outbox on ddl_command_end when tag in ('CREATE TABLE')
  execute function kabar_sample.grant_outbox();
