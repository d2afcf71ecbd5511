-- For development only: the role with which order-service reads the sample database shop of Compose and kind.
-- It runs in that database, after examples/sql/postgresql.sql.
\set ON_ERROR_STOP on
\getenv shop_outbox_password SHOP_OUTBOX_PASSWORD

create role kabar login password :'shop_outbox_password';
revoke connect, temporary on database shop from public;
grant connect on database shop to kabar;
grant select, insert, update, delete on kabar_outbox to kabar;
