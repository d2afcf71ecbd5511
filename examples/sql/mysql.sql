-- The outbox of a shop on MySQL 8 and MariaDB. Kabar needs select, insert, update and delete on it.
-- The shop inserts only type and payload.
create table kabar_outbox (
  id           bigint not null auto_increment primary key,
  type         text,     -- order, payment, cancellation, refund, shipment, correction or email
  payload      longtext, -- JSON as text, so that an invalid report cannot fail the transaction
  created_at   datetime(6) not null default (utc_timestamp(6)),
  reference_digest varchar(64), -- optional: a mailer package finds its emails by it, and Kabar ignores it
  -- Kabar writes the other columns.
  status       varchar(7) not null default 'waiting' check (status in ('waiting', 'done', 'failed')),
  error        text,
  warnings     text,
  order_number varchar(255),
  processed_at datetime(6),
  due_ms       bigint not null default 0,
  waited_ms    bigint not null default 0,
  outcome      text,     -- sent, failed, discarded, erased or attention, then the event id, and for attention a reason
  index kabar_outbox_due (status, due_ms, id),
  index kabar_outbox_order (status, order_number),
  index kabar_outbox_reference (reference_digest),
  index kabar_outbox_correction (status, type(10))
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;
