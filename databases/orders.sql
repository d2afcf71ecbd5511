-- Creates the orders database and the roles of order-service and outbox-relay. Migrations grant the relay's table privileges.
-- A role that exists, as after a dropped database, keeps its password.
-- Run it as the server's administrator (CREATEROLE and CREATEDB suffice):
-- ORDER_SERVICE_PASSWORD=… OUTBOX_RELAY_PASSWORD=… psql -f orders.sql
\set ON_ERROR_STOP on
\getenv order_service_password ORDER_SERVICE_PASSWORD
\getenv outbox_relay_password OUTBOX_RELAY_PASSWORD

select to_regrole('order_service') is null as missing \gset
\if :missing
  create role order_service login password :'order_service_password';
\endif
select to_regrole('outbox_relay') is null as missing \gset
\if :missing
  create role outbox_relay login password :'outbox_relay_password';
\endif

-- Assigning a database to a role requires membership in that role.
grant order_service to current_user;
create database orders owner order_service;
revoke connect, temporary on database orders from public;
grant connect on database orders to outbox_relay;

-- On some managed servers, such as Azure's, a database's owner does not own the schema public.
\connect orders
grant usage, create on schema public to order_service;
grant usage on schema public to outbox_relay;

revoke order_service from current_user;
