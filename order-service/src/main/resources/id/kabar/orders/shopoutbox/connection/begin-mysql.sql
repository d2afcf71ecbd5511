-- At this level InnoDB takes no gap locks, which would block inserts.
set session transaction isolation level read committed;
-- With the first two, the server releases the locks of an instance that is frozen or cut off.
set session wait_timeout = 20, net_write_timeout = 20, innodb_lock_wait_timeout = 5, lock_wait_timeout = 5
