alter table kabar_outbox add column reference_digest varchar(64), add index kabar_outbox_reference (reference_digest);
