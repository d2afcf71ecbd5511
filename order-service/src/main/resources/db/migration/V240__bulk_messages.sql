-- A MIME message has the position 101, and its Message-ID in content_id. The name of a message is its subject,
-- or 'message.json' if no list may show it. Version 0.5.0 clears both columns on expiry and erasure.
alter table attachment add column bulk boolean not null default false; -- a message to a list of subscribers
