-- Adds the column of EmailStatuses to an older table. Run it outside a transaction, as psql does.
alter table kabar_outbox add column if not exists reference_digest varchar(64);
create index concurrently if not exists kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
