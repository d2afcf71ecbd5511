-- Only for the application's tests: Kabar cannot read SQLite.
create table kabar_outbox (
  id         integer primary key,
  type       text,
  payload    text,
  created_at text not null default current_timestamp,
  status     text not null default 'waiting',
  error      text,
  warnings   text,
  outcome    text
);
