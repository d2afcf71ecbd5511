-- The outbox of a shop on PostgreSQL. Kabar needs select, insert, update and delete on it.
-- The shop inserts only type and payload.
create table kabar_outbox (
  id           bigint generated always as identity primary key,
  type         text, -- order, payment, cancellation, refund, shipment, correction or email
  payload      text, -- JSON as text, so that an invalid report cannot fail the transaction
  created_at   timestamptz not null default clock_timestamp(),
  reference_digest varchar(64), -- optional: a mailer package finds its emails by it, and Kabar ignores it
  -- Kabar writes the other columns.
  status       text not null default 'waiting' check (status in ('waiting', 'done', 'failed')),
  error        text,
  warnings     text,
  order_number text,
  processed_at timestamptz,
  due_ms       bigint not null default 0,
  waited_ms    bigint not null default 0,
  outcome      text  -- sent, failed, discarded, erased or attention, then the event id, and for attention a reason
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_index_cleanup = on);

create index kabar_outbox_due on kabar_outbox (status, due_ms, id);
create index kabar_outbox_order on kabar_outbox (order_number) where status = 'waiting' and order_number is not null;
create index kabar_outbox_correction on kabar_outbox (status) where status <> 'done' and lower(type) like '%correction%';
create index kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
