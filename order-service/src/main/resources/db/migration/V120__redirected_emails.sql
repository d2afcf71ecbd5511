-- The address to which support last sent a requested email again, and the addresses that the email had before.
create table email_redirect (
	email_id uuid primary key references email_request on delete cascade,
	recipient text not null,
	former_emails text[] not null
);

-- A trigger, so that an erasure by version 0.3.0 removes these addresses too.
create function erase_email_redirect() returns trigger language plpgsql as $$
begin
	delete from public.email_redirect where email_id = new.id;
	return null;
end $$;

create trigger redirect_erased after update of recipient on email_request
for each row when (new.recipient is null or new.recipient = 'erased@kabar.invalid')
execute function erase_email_redirect();
