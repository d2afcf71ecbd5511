-- The content of a message is a row of the table attachment, so that it expires and is erased like its files.
alter table email_request
	add column message   boolean not null default false, -- false again once a secret message is deleted
	add column private   boolean not null default false, -- a message without reference and order
	add column reference text collate "C",
	add column concerns  text; -- the customer whom an email to staff is about

create index email_request_with_secret_message on email_request (expires_at) where secret and message;

create index email_request_by_reference on email_request (reference) where reference is not null;
create index email_request_by_search_reference on email_request (lower(ltrim(reference, '# '))) where reference is not null;

-- As the indexes of the recipient.
create index email_request_of_concerned on email_request (lower(concerns)) where concerns is not null;
create index email_request_with_international_concerned on email_request (id) where concerns || lower(concerns) ~ '[^ -~]';

create or replace function erase_secret() returns trigger language plpgsql as $$
begin
	new.secret_data := null;
	new.concerns := null;
	return new;
end $$;

alter table attachment add column content_id text; -- null once expired or erased

create or replace function erase_attachments(uuid[]) returns void language sql as $$
	update public.attachment
	set name = null, content_id = null, sha256 = null, content = null
	where (aggregate_id = any($1) or event_id = any($1)) and sha256 is not null
$$;
