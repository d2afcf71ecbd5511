-- Version 0.4.0 leaves these null. The tables are locked in the same order as by a request.
alter table orders
	add column pay_later_revision bigint, -- the highest of the reports with payLater
	add column placed_by_row      bigint; -- the row of the shop's outbox that created the order

alter table order_change add column own_revision bigint; -- of a payment or cancellation; revision is the highest so far
