-- The outbox for an application's tests. Kabar cannot read H2, so the rows keep waiting.
create table if not exists kabar_outbox (
  id               bigint generated always as identity primary key,
  type             varchar,
  payload          varchar,
  created_at       timestamp with time zone default current_timestamp not null,
  reference_digest varchar(64),
  status           varchar(7) default 'waiting' not null,
  error            varchar,
  warnings         varchar,
  order_number     varchar,
  processed_at     timestamp with time zone,
  due_ms           bigint default 0 not null,
  waited_ms        bigint default 0 not null,
  outcome          varchar
);
