-- Returns the SET commands. A shorter timeout of the role or the server stays; 0 means none.
select string_agg(format('set %s %s = %s', scope, name, least(nullif(setting::int, 0), maximum)), '; ')
from (values (?, ? * 1000, ? * 1000)) given (scope, silence_ms, statement_ms)
cross join lateral (
    values ('statement_timeout', statement_ms),
           ('idle_in_transaction_session_timeout', silence_ms),
           ('tcp_user_timeout', silence_ms), -- neither of those ends a session that is blocked sending a result
           ('tcp_keepalives_idle', 10), -- or one that waits for the rest of a statement from a lost node
           ('tcp_keepalives_interval', 10)) limits (name, maximum)
join pg_settings using (name)
where maximum > 0
