call lock_for_migration('inbox');

alter table inbox add column expired_claims integer not null default 0;

create index inbox_suspected on inbox (due_at) where expired_claims >= 3;
