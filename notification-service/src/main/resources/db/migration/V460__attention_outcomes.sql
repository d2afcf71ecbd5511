create table attention_outcome (event_id uuid primary key, reason text, post_at timestamptz not null default now());
create index attention_outcome_due on attention_outcome (post_at);
