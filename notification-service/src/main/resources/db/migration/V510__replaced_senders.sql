-- Whether a MIME message was sent from the configured address, because its own sender is not allowed.
alter table processed_event add column sender_replaced boolean not null default false;
