-- Creates the role and the database of notification-service.
-- A role that exists, as after a dropped database, keeps its password.
-- Run it as the server's administrator (CREATEROLE and CREATEDB suffice):
-- NOTIFICATION_SERVICE_PASSWORD=… psql -f notifications.sql
\set ON_ERROR_STOP on
\getenv notification_service_password NOTIFICATION_SERVICE_PASSWORD

select to_regrole('notification_service') is null as missing \gset
\if :missing
  create role notification_service login password :'notification_service_password';
\endif

-- Assigning a database to a role requires membership in that role.
grant notification_service to current_user;
create database notifications owner notification_service;
revoke connect, temporary on database notifications from public;

-- On some managed servers, such as Azure's, a database's owner does not own the schema public.
\connect notifications
grant usage, create on schema public to notification_service;

revoke notification_service from current_user;
