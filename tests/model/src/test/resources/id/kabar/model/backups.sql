-- Generates pg_temp.back_up() and pg_temp.restore(backup) for the current tables and sequences.
-- A backup is a JSON object with the rows of each as text.
set session_replication_role = replica; -- no triggers and no foreign keys
set bytea_output = escape;              -- a backup can be searched for personal data
set synchronous_commit = off;
set plan_cache_mode = force_generic_plan;
set jit = off;

do $$
declare
  reads text;
  writes text;
begin
  select string_agg(format('[%L, %s]', relname, content), ', '),
         string_agg(format('if %s <> backup ->> %L then %s end if;', content, relname, replacement), ' ')
  into reads, writes
  from pg_class c,
    lateral (select string_agg(quote_ident(attname), ', ') as columns
             from pg_attribute
             where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = '') a,
    format(case relkind
             when 'S' then '(select (last_value + is_called::integer)::text from %I)'
             else 'array(select t from %I t)::text'
           end, relname) as content,
    format(case relkind
             when 'S' then 'perform setval(%1$L, (backup ->> %1$L)::bigint, false);'
             else 'delete from %1$I;
                   insert into %1$I (%2$s) overriding system value
                   select %2$s from unnest((backup ->> %1$L)::%1$I[]);'
           end, relname, columns) as replacement
  where relnamespace = 'public'::regnamespace and relkind in ('r', 'S') and relname <> 'flyway_schema_history';

  execute format('create or replace function pg_temp.back_up() returns jsonb language plpgsql as %L',
                 'begin return jsonb_object(array[' || reads || ']); end');
  execute format('create or replace procedure pg_temp.restore(backup jsonb) language plpgsql as %L',
                 'begin ' || writes || ' end');
end $$;
