-- Null is the default brand. A requested email without a brand has that of its order.
alter table orders add column brand text;
alter table email_request add column brand text;
