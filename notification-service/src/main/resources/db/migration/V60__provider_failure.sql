alter table provider
    add column last_failure    text,                           -- the response that suspended sending, addresses masked
    add column quota           boolean not null default false, -- whether that was a spent quota
    add column forced_retry_at timestamptz;                    -- even forced sending waits until then
