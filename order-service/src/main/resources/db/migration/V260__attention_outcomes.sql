-- attention is the reason for which the email needs a person, or '' once it no longer does. It counts only without an outcome.
-- Version 0.5.0 writes whatever is "due" to the rows unconditionally, so attention has its own flag.
alter table row_outcome add column attention text, add column attention_due boolean not null default false;

create index row_outcome_attention_due on row_outcome (changed_at) where attention_due;
