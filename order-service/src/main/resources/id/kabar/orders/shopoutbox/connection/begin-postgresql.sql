-- Every setting ends with the transaction, so none reaches another client of a PgBouncer.
set transaction isolation level read committed;
-- The server releases the locks of an instance that is frozen or cut off.
set local idle_in_transaction_session_timeout = '20s';
set local tcp_user_timeout = '20s';
set local statement_timeout = '8s';
set local lock_timeout = '5s';
-- The statistics of a queue are always out of date. With these, the plans do not depend on them.
set local enable_seqscan = off;
set local enable_bitmapscan = off;
set local jit = off
