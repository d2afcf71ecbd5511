-- Support finds a rejected report by its email's reference, and by its addresses without storing them.
alter table rejected_report
	add column email_reference text collate "C",
	add column address_digests bytea[];
