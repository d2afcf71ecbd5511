select pg_sleep(2); -- as an index on a large table
