package id.kabar.orders.intake.recovery;

/** The statements of a recovery. databases/restore.sh audits each restore. */
final class RecoverySql {

  /**
   * A restore by other means leaves no record, so a recent one is assumed. Only the declaration of
   * the shop's restore sets {@code untraced_at} between a restore and its comparison.
   */
  static final String SERVER =
      """
      select orders_server() as id, compared_ms, table_has_all_reports(greatest(
               (select max(at) from outbox_audit where action = 'restore'), now() - interval '30 days'))
               and not exists (select from outbox_audit where action = 'restore' and reason is not null
                 and at > all (select at from outbox_audit where action = 'accept-restore')) as table_has_all_reports,
             case when untraced_at >= uncompared_restore() then untraced_at end as shop_restored_at
      from row_comparison
      """;

  static final String UNTRACED =
      "update row_comparison set untraced_at = greatest(untraced_at, coalesce(uncompared_restore() - interval '1 ms', now()))";

  static final String INCOMPLETE =
      "update outbox_audit set reason = 'lost rows had expired' where action = 'restore' and at >= uncompared_restore()";

  static final String COMPARED =
      """
      update row_comparison
      set compared_ms = :shopTime, compared_at = now(),
          older_version_at = case when :olderVersion or (compared_ms is null and exists (select from orders))
                                  then now() else older_version_at end
      where orders_server() = :server
      """;

  static final String APPLIED =
      """
      insert into applied_row (row_key, done_ms)
      select unnest(cast(:keys as text[])), :shopTime
      where orders_server() = :server
      on conflict (row_key) do update set done_ms = excluded.done_ms
      """;

  static final String KNOWN =
      "select row_key from applied_row where row_key = any(cast(:keys as text[]))";

  static final String PRUNE =
      """
      delete from applied_row
      where row_key = any(array(select row_key from applied_row where done_ms < :before order by done_ms limit 100000))
      """;

  static final String ADD_ORIGIN =
      """
      insert into event_origin (event_id, headers)
      values (?, json_object(cast(? as text[]), cast(? as text[])))
      on conflict do nothing
      """;

  static final String ORIGIN =
      "select key, value from event_origin, json_each_text(headers) where event_id = ?";

  /** Reconciliation can rebuild any event in the feed, and without its origin may send it twice. */
  static final String PRUNE_ORIGINS =
      """
      delete from event_origin
      where stored_at < now() - interval '45 days'
        and not exists (select from event_feed where id = event_id)
        and not exists (select from event_feed_intake where id = event_id)
      """;

  static final String UNCHECKED =
      """
      select min(cast(selected as timestamptz)) as "from", max(at) as "to"
      from outbox_audit
      where action = 'restore' and not table_has_all_reports(at)
        and at > all (select at from outbox_audit where action = 'accept-restore')
      having count(*) > 0
      """;

  /** A shop that starts to use HTTP much later says nothing about these restores. */
  static final String ACCEPT_COMPLETE =
      """
      insert into outbox_audit (at, operator, action, selected, count)
      select max(at), 'order-service', 'accept-restore', '', 0
      from outbox_audit
      where action = 'restore' and at < now() - interval '45 days'
        and at > all (select at from outbox_audit where action = 'accept-restore')
      having bool_and(table_has_all_reports(at))
      """;

  static final String RESTORED_AT = "select max(at) from outbox_audit where action = 'restore'";

  /** An older restore says nothing about a failover since, which leaves no record. */
  static final String RESTORED_TO =
      """
      select cast(selected as timestamptz)
      from outbox_audit
      where action = 'restore' and at > now() - interval '30 days'
      order by at desc
      limit 1
      """;

  static final String ACCEPTED_AT =
      "select max(at) from outbox_audit where action = 'accept-restore' and at > (%s)"
          .formatted(RESTORED_AT);

  static final String IS_COMPARED = "select uncompared_restore() is null";

  /** A backup from before the right to insert may be older than changes that have no row. */
  static final String KEEPS_CHANGES =
      """
      select changes_kept_since is not null and not exists (select from shop_change where not lost) and not exists (
        select from outbox_audit where action = 'restore' and at between now() - interval '1 day' and changes_kept_since)
      from row_comparison
      """;

  static final String LACKS_CHANGES =
      "select exists (select from shop_change where lost) or changes_kept_since is not null and uncompared_restore() is not null from row_comparison";

  static final String ERASURES_OF =
      "select salt, digest, event_ids from repeated_erasure where ? = any(order_numbers)";

  static final String FORMER_ONLY_ERASURES =
      "select salt, digest from repeated_erasure where former_only";

  /** A payload with a backslash may have the text in escaped form. */
  static final String LOST_CHANGES =
      "select payload from shop_change where lost and type = ? and (strpos(payload, ?) > 0 or strpos(payload, chr(92)) > 0)";

  static final String FORMER_ADDRESSES =
      "select json_build_object('salt', salt, 'digest', digest, 'keptIds', kept_ids) from repeated_erasure where former_only and salt = any(?)";

  static final String ACCEPT =
      "insert into outbox_audit (operator, action, selected, count) values (?, 'accept-restore', '', 0)";

  private RecoverySql() {}
}
