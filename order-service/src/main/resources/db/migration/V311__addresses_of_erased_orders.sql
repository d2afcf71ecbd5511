-- Salted digests of all addresses of the erased orders that were corrected. They identify the failed rows of those orders.
alter table shop_erasure add column address_ids uuid[];
