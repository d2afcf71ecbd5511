-- When the latest message of an alert was created. The next reminder or daily count follows a day later.
alter table incident add column announced_at timestamptz not null default now();
