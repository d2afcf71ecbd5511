-- Instances of an early version shared here whether the provider was available at the moment. Nothing reads it.
call lock_for_migration('provider', 'provider_report');

drop table provider_report;
alter table provider drop column trusted_at;
