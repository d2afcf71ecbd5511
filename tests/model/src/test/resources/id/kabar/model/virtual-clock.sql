-- Replaces the built-in functions of this database, so that no search path reaches the real clock.
do $$
declare
  clock text;
begin
  foreach clock in array array['now', 'clock_timestamp', 'statement_timestamp', 'transaction_timestamp'] loop
    execute format('alter function pg_catalog.%I() rename to %I', clock, 'real_' || clock);
    execute format(
      $f$create function pg_catalog.%I() returns timestamptz language sql stable
         return current_setting('model.now')::timestamptz$f$, clock);
  end loop;
end $$;

alter function pg_catalog.pg_postmaster_start_time() rename to real_start_time;
create function pg_catalog.pg_postmaster_start_time() returns timestamptz language sql stable
return to_timestamp(current_setting('model.server')::integer);
