-- Stored, so that a rebuilt event equals the published one after later refunds. Version 0.4.0 leaves it null.
alter table paid_cancellation add column refundable_amount bigint;
