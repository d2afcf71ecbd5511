create table kabar_outbox (
  id           bigint not null auto_increment primary key,
  type         text,
  payload      longtext,
  created_at   datetime(6) not null default (utc_timestamp(6)),
  status       varchar(7) not null default 'waiting' check (status in ('waiting', 'done', 'failed')),
  error        text,
  warnings     text,
  order_number varchar(255),
  processed_at datetime(6),
  due_ms       bigint not null default 0,
  waited_ms    bigint not null default 0,
  outcome      text,
  index kabar_outbox_due (status, due_ms, id),
  index kabar_outbox_order (status, order_number),
  index kabar_outbox_correction (status, type(10))
) engine = InnoDB default character set utf8mb4 collate utf8mb4_bin;
