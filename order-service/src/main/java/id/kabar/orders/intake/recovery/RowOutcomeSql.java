package id.kabar.orders.intake.recovery;

/** The statements for the outcomes of rows: first for Kabar's database, then for the shop's. */
public final class RowOutcomeSql {

  public static final int BATCH = 500;

  /** The limit is for a shop that repeats a report periodically. */
  public static final String ADD_ROWS =
      """
      insert into row_outcome as o (event_id, row_keys)
      select id, array[key] from unnest(cast(? as uuid[]), cast(? as text[])) given (id, key) order by 1
      on conflict (event_id) do update
      set row_keys = (excluded.row_keys || array_remove(o.row_keys, excluded.row_keys[1]))[1:100],
          due = o.outcome is not null, attention_due = o.outcome is null and o.attention is not null,
          changed_at = excluded.changed_at
      """;

  public static final String ADD_OUTCOMES =
      """
      insert into row_outcome as o (event_id, outcome)
      select distinct on (1) * from unnest(cast(? as uuid[]), cast(? as text[])) order by 1
      on conflict (event_id) do update
      set outcome = excluded.outcome, due = o.row_keys <> '{}', changed_at = excluded.changed_at
      """;

  public static final String ADD_ATTENTION =
      """
      insert into row_outcome as o (event_id, attention)
      select distinct on (1) * from unnest(cast(? as uuid[]), cast(? as text[])) order by 1
      on conflict (event_id) do update
      set attention = excluded.attention, attention_due = o.row_keys <> '{}', changed_at = excluded.changed_at
      where o.outcome is null
      """;

  /**
   * Finished emails come first, and {@linkplain #POSTPONE rejected} entries last. The text is null
   * if an email no longer needs a person.
   */
  public static final String DUE =
      """
      select event_id, coalesce(outcome || ' ' || event_id, 'attention ' || event_id || ' ' || nullif(attention, '')) as text,
             outcome is not null as finished, concat(event_id, extract(epoch from changed_at)) as version, rejected,
             cast(split_part(key, '@', 1) as bigint) as id, cast(split_part(key, '@', 2) as bigint) as created_ms
      from (select *
            from ((select * from row_outcome where due order by changed_at limit :limit)
                  union all
                  (select * from row_outcome where attention_due and not due order by changed_at limit :limit)) pending,
                 lateral (select changed_at > clock_timestamp() as rejected) entry
            order by rejected, not (due or rejected), changed_at
            limit :limit) oldest, unnest(row_keys) key
      order by changed_at
      """;

  /** An entry that a row has rejected stays due. Its future time puts it behind all others. */
  public static final String POSTPONE =
      """
      update row_outcome
      set changed_at = clock_timestamp() + interval '1 day'
      where event_id = :eventId and concat(event_id, extract(epoch from changed_at)) = :version
      """;

  /** The outcomes that some rows should have, but do not have yet. */
  public static final String UNWRITTEN =
      """
      select key, outcome || ' ' || event_id as text
      from row_outcome, unnest(row_keys) key
      where due and key = any(cast(? as text[]))
      """;

  /** An entry that has changed is due again, because this write may have replaced a newer one. */
  public static final String WRITTEN =
      """
      update row_outcome
      set (due, attention_due) = (
          select changed and outcome is not null, changed and outcome is null
          from (select concat(event_id, extract(epoch from changed_at)) <> all(?) as changed) entry)
      where event_id = any(?)
      """;

  public static final String PRUNE =
      """
      delete from row_outcome where event_id = any(array(
        select event_id from row_outcome where due in (true, false) and changed_at < now() - cast(? as interval) limit 100000))
      """;

  /** Without the column, the name refers to the outer query, so the statement never fails. */
  public static final String HAS_COLUMN =
      "select (select outcome from (select 1 as one) t left join kabar_outbox on id = -1) is null from (select '' as outcome) missing";

  public static final String ROWS = "select id from kabar_outbox where id in (:ids)";

  /**
   * After a restore of the shop, another row may have the id. After a restore of Kabar, only the
   * row may show that its email is finished.
   */
  public static final String WRITE =
      """
      update kabar_outbox
      set outcome = :text
      where id = :id and EPOCH_MS[created_at] = :createdMs and (:finished or outcome is null or outcome like 'attention %')
      """;

  public static final String PAGE =
      "select id, EPOCH_MS[created_at] as created_ms, left(outcome, 99) as text from kabar_outbox where id > :after order by id limit "
          + BATCH;

  private RowOutcomeSql() {}
}
