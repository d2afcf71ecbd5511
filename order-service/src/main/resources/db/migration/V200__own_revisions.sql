-- Version 0.4.0 leaves these null.
alter table order_change add column own_revision bigint; -- of the report; revision is the highest so far

alter table orders
	add column pay_later_revision bigint, -- the highest of the reports with payLater
	add column placed_by_row      bigint; -- the row of the shop's outbox that created the order
