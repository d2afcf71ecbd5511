alter table kabar_outbox add column reference_digest varchar(64);
create index kabar_outbox_reference on kabar_outbox (reference_digest);
