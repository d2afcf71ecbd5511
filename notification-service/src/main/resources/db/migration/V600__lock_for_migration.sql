-- Locks tables exclusively for a migration, while the running instances go on using them. The first lock blocks none of
-- their statements, and waits long enough for PostgreSQL to cancel an autovacuum. Their statements do queue behind the
-- request for the second lock, so that request gives up early, releases the tables that it has, and starts again.
create procedure lock_for_migration(variadic targets regclass[]) language plpgsql set lock_timeout = '2s' as $$
declare
    mode text;
begin
    foreach mode in array array['share update exclusive', 'access exclusive'] loop
        loop
            begin
                -- A concurrent index build would wait for this transaction forever, and keep its lock.
                perform pg_stat_clear_snapshot();
                perform pg_cancel_backend(pid) from pg_stat_progress_create_index
                where datname = current_database() and relid = any(targets) and command = 'CREATE INDEX CONCURRENTLY';
                execute format('lock table %s in %s mode', array_to_string(targets, ', '), mode);
                exit;
            exception when lock_not_available then
                perform pg_sleep(0.2);
            end;
        end loop;
        set local lock_timeout = '100ms';
    end loop;
end $$;
