-- A secret has a column of its own, which no view, event or older version reads.
alter table email_request
	add column expires_at  timestamptz,
	add column secret      boolean not null default false,
	add column secret_data json; -- null once expired or erased

create index email_request_with_secret on email_request (expires_at) where secret_data is not null;

create function erase_secret() returns trigger language plpgsql as $$
begin
	new.secret_data := null;
	return new;
end $$;

-- A trigger, so that it also covers an erasure by version 0.3.0.
create trigger secret_erased before update of recipient on email_request
	for each row when (new.recipient = 'erased@kabar.invalid') execute function erase_secret();

-- The accepted rows of the shop's outbox that still hold a secret.
create table secret_row (
	row_key    text        primary key,
	expires_at timestamptz not null
);
