-- A view or a parent table does not show the keys of the tables behind it.
select is_view or relhassubclass or width is not null as keyed,
       is_view or attidentity <> '' or coalesce(pg_get_expr(adbin, adrelid) like '%(%', false)
         -- A trigger that runs before each inserted row may set its id.
         or exists (select from pg_trigger where tgrelid = t.oid and tgtype & 7 = 7) as numbered,
       coalesce(width = 1 and not relhassubclass, false) as is_unique
from pg_class t
join pg_attribute on attrelid = t.oid and attname = 'id'
left join pg_attrdef on adrelid = t.oid and adnum = attnum,
lateral (select min(indnkeyatts) as width, relkind in ('v', 'f') as is_view from pg_index
         where indrelid = t.oid and attnum = any(indkey) and indisunique and indisvalid and indpred is null) k
where t.oid = 'kabar_outbox'::regclass
