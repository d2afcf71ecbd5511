create table confirmed_address (
    order_key    uuid primary key,
    digest       text not null,
    confirmed_at timestamptz not null
);
