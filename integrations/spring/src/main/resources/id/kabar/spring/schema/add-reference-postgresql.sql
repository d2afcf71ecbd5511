-- Adds the column of EmailStatuses to an older table. Run it outside a transaction, as psql does.
-- Inserts would queue behind a change that waits for a long transaction. After a timeout, run it again.
set lock_timeout = '1s';
alter table kabar_outbox add column if not exists reference_digest varchar(64);
reset lock_timeout;
create index concurrently if not exists kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
