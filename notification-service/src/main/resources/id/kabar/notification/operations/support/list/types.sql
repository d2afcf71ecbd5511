-- The stored types of email. Each step skips to the next type in an index.
with recursive sent (type) as (
    select ''
    union all
    select (select min(coalesce(type, 'id.kabar.OrderPaid.v1')) from processed_event
            where owner is null and coalesce(type, 'id.kabar.OrderPaid.v1') > sent.type)
    from sent
    where type is not null
), waiting (type) as (
    select ''
    union all
    select (select min(coalesce(type, 'id.kabar.OrderPaid.v1')) from inbox
            where not reported and coalesce(type, 'id.kabar.OrderPaid.v1') > waiting.type)
    from waiting
    where type is not null
)
select type from sent where type <> ''
union
select type from waiting where type <> ''
