-- Whether the run that recorded the problem had read the feed.
alter table reconciliation add column failed_after_feed boolean not null default false;
