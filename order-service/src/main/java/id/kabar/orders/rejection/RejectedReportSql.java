package id.kabar.orders.rejection;

/** The statements of {@link RejectedReports}. */
final class RejectedReportSql {

  /** A report by id takes its order's number, so that a later report by number matches it. */
  private static final String NUMBER =
      "coalesce(cast(:number as text), (select order_number from orders where id = cast(:order as uuid)))";

  static final String RECORD =
      """
      insert into rejected_report as r (kind, order_id, reference, problem, order_number)
      values (:kind, cast(:order as uuid), cast(:reference as text), cast(:problem as json),
      """
          + NUMBER
          + """
      )
      on conflict (coalesce(order_number, order_id::text), kind, reference) do update
      set attempts = r.attempts + 1, last_at = now(), problem = excluded.problem
      """;

  /**
   * A report that was rejected without a valid reference is resolved by any reference. One that
   * named another customer is not resolved by a repeated report, which may be the other store's.
   */
  static final String RESOLVE =
      """
      delete from rejected_report
      where kind = :kind
        and (:created or not problem::jsonb @> '{"status": 409, "errors": [{"field": "customerEmail"}]}')
        and (reference is null or reference = cast(:reference as text))
        and coalesce(order_number, order_id::text) = coalesce(
      """
          + NUMBER
          + ", cast(:order as text))";

  static final String OF_ORDER =
      """
      select *
      from rejected_report
      where coalesce(order_number, order_id::text) = :order
      order by last_at desc
      limit :limit
      """;

  static final String NEWEST =
      """
      select *
      from rejected_report
      order by last_at desc
      limit :limit
      """;

  static final String COUNT = "select count(*) from rejected_report";

  static final String DISMISS = "delete from rejected_report where id = :id returning *";

  static final String PRUNE =
      """
      delete from rejected_report
      where last_at < now() - cast(:retention as interval)
         or id in (select id from rejected_report order by last_at desc offset :limit)
      """;

  private RejectedReportSql() {}
}
