-- Adds a filter for the shop's copies. Version 0.5.0 calls the function without it.
create function matching_dead_letters(
    with_cause text, in_state text, of_order uuid, of_types text[], since timestamptz, until timestamptz, ids bigint[], copies boolean)
returns table (id bigint, last_failed_at timestamptz) language sql stable as $$
    select *
    from matching_dead_letters(with_cause, in_state, of_order, of_types, since, until, ids) m
    where copies is null or copies = exists (
        select from dead_letter d join processed_event p using (event_id) where d.id = m.id and p.copy_of is not null offset 0)
$$;
