-- The audit tables have no retention. An erasure reads only the reasons that can contain an address.
create function may_contain_address(reason text) returns boolean language sql immutable
return reason ~ '@|%40';

create index dead_letter_audit_with_address on dead_letter_audit (id) where may_contain_address(reason);
create index provider_audit_with_address on provider_audit (id) where may_contain_address(reason);
