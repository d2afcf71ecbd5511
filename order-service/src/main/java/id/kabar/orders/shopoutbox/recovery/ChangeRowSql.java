package id.kabar.orders.shopoutbox.recovery;

/** The statements of {@link ChangeRows}: first for Kabar's database, then for the shop's. */
final class ChangeRowSql {

  static final String ANY_UNWRITTEN = "select exists (select from shop_change where not lost)";

  /** Instances wait for each other's locks, so the rows keep the order of the changes. */
  static final String TAKE_UNWRITTEN =
      """
      with taken as (
        delete from shop_change
        where id in (select id from shop_change where not lost order by position limit 100) returning *
      ), known as (insert into applied_row select id, ? from taken on conflict do nothing)
      select * from taken order by position
      """;

  static final String CHECKED =
      """
      delete from shop_change where not lost and created_at < now() - cast(:retention as interval);
      update row_comparison set changes_kept_since = case when changes_kept_since is null then now() end
      where (changes_kept_since is not null) <> (:mayInsert
        and not exists (select from shop_change where not lost and created_at < now() - interval '1 minute'))
      """;

  static final String ADD_LOST =
      """
      with known as (insert into applied_row values (:id, :due_ms) on conflict do nothing returning row_key)
      insert into shop_change (id, type, payload, lost) select row_key, :type, :payload, true from known
      where cast(:payload as text) is not null
      on conflict do nothing
      """;

  static final String LOST = "select * from shop_change where lost order by position";

  static final String REMOVE = "delete from shop_change where id = ?";

  /** The error {@code recorded} marks Kabar's own rows, in the format of 0.5.0 and later. */
  static final String INSERT =
      """
      insert into kabar_outbox (type, payload, status, error, warnings, order_number, processed_at, due_ms, waited_ms)
      values (?, ?, 'done', 'recorded', ?, ?, NOW, ?, 1)
      """;

  static final String READ =
      "select warnings as id, type, payload, due_ms from kabar_outbox where id = ? and error = 'recorded'";

  private ChangeRowSql() {}
}
