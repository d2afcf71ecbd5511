-- Whether the To header of a MIME message names only other recipients. Versions up to 0.6.0 did not record this.
alter table email_request add column cc_or_bcc boolean not null default false;
