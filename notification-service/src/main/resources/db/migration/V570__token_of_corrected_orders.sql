-- The list is complete up to this change in order-service's log. The nil UUID is its beginning, so the whole list is
-- requested once. next_since remains for 0.10.0, which reads and serves the list by time.
alter table corrected_order_state add column next_cursor uuid not null default '00000000-0000-0000-0000-000000000000';
