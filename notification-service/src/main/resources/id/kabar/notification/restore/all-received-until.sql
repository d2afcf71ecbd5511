-- The time before which every event of order-service's feed has reached the ledger, according to reconciliation.
select least(
    to_timestamp(feed_cursor / 1000000.0), -- a position in the feed is a time in microseconds
    (select min(occurred_at) from expected_event where pending and status in ('UNPUBLISHED', 'UNREAD', 'MISSING')))
from reconciliation
