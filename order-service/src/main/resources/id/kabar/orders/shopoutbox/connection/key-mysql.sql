-- A view does not show the keys of the table behind it.
select is_view or width is not null as keyed, is_view or numbered as numbered, width <=> 1 as is_unique
from (select count(*) = 0 as is_view from information_schema.tables
      where table_schema = database() and table_name = 'kabar_outbox' and table_type <> 'VIEW') t,
     (select count(*) > 0 as numbered from information_schema.columns
      where table_schema = database() and table_name = 'kabar_outbox' and column_name = 'id'
        and (extra like '%auto_increment%' or column_default like '%(%')) c,
     (select min(parts) as width
      from (select count(*) as parts from information_schema.statistics
            where table_schema = database() and table_name = 'kabar_outbox' and non_unique = 0
            group by index_name having sum(column_name = 'id') > 0) i) k
