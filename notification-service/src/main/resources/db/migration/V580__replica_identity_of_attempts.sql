-- Without a key or a replica identity, PostgreSQL rejects updates and deletes of a table that a publication includes.

-- Other statements wait behind this lock, so it gives up early and starts again.
set local lock_timeout = '100ms';
do $$
begin
    loop
        begin
            alter table attempt replica identity full;
            exit;
        exception when lock_not_available then
            perform pg_sleep(0.2);
        end;
    end loop;
end $$;
set local lock_timeout = default;
