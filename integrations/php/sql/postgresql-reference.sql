-- Run each statement by itself, outside a transaction.
alter table kabar_outbox add column if not exists reference_digest varchar(64);
create index concurrently if not exists kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
