with policy as (
  select polcmd::text, polpermissive, pg_get_expr(polqual, polrelid) as condition
  from pg_policy
  where polrelid = 'kabar_outbox'::regclass and polqual is not null
    and exists (select from unnest(polroles) id where case id when 0 then true else pg_has_role(id, 'usage') end)
), command as (
  select code,
         count(*) filter (where polpermissive) > 0 as some_rows,
         count(*) filter (where polpermissive and condition = 'true') > 0
           and count(*) filter (where not polpermissive and condition <> 'true') = 0 as all_rows
  from unnest('{r, w, d}'::text[]) code -- select, update, delete
  left join policy on polcmd in (code, '*')
  group by code
)
select quote_ident(current_user) as role,
       bool_and(all_rows) as unconditional,
       -- A condition that shows no row cannot be distinguished from an empty table.
       bool_and(code = 'd' or all_rows or some_rows and exists (select from kabar_outbox)) as usable
from command
