-- Secret emails and the others take turns, so a claim must find the next of the others without reading a flood of secret ones.
create index inbox_ordinary_due on inbox (due_at) where not large and is_secret_email(payload) is not true;
