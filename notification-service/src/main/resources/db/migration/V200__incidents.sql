-- One row per kind of alert: whether its incident is open, and the message that awaits its post.
create table incident (
    alert         text primary key,
    open          boolean not null default false,
    differs_since timestamptz, -- since when the observations contradict "open"
    observed_at   timestamptz not null default now(),
    message       text,
    post_after    timestamptz not null default now(), -- in the future during a post and before a retry
    failure       text -- why the latest post of the message failed
);
