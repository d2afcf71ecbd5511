package id.kabar.orders.intake.rejection;

/** The statements of {@link RejectedReports}. */
final class RejectedReportSql {

  /** A report by id takes its order's number, so that a later report by number matches it. */
  private static final String NUMBER =
      "coalesce(cast(:number as text), (select order_number from orders where id = cast(:order as uuid)))";

  private static final String NAMES_ANOTHER_CUSTOMER =
      "problem::jsonb @> '{\"status\": 409, \"errors\": [{\"field\": \"customerEmail\"}]}'";

  private static final String IS_DISPUTE =
      "kind in ('order', 'confirmation', 'payment') and " + NAMES_ANOTHER_CUSTOMER;

  static final String RECORD =
      """
      with given as (
        select cast(:kind as text) as kind, cast(:problem as json) as problem
      ), report as (
        insert into rejected_report as r (kind, order_id, reference, problem, disputed_address, order_number)
        select kind, cast(:order as uuid), cast(:reference as text), problem,
      """
          + ("case when " + NAMES_ANOTHER_CUSTOMER + " then cast(:address as text) end, " + NUMBER)
          + """

        from given
        on conflict (coalesce(order_number, order_id::text), kind, reference) do update
        set attempts = r.attempts + 1, last_at = now(),
            disputed_address = coalesce(excluded.disputed_address, r.disputed_address),
            has_other_errors = not r.wrong_recipient
              and exists (select from rejected_row where report_id = r.id and row_key is distinct from cast(:row as text)),
            problem = case when excluded.disputed_address is null and r.disputed_address is not null
                            and exists (select from rejected_row where report_id = r.id and row_key is distinct from cast(:row as text))
                           then r.problem else excluded.problem end -- the error of another report ends no dispute
        returning id
      ), linked as (
        insert into rejected_row as l (row_key, report_id)
        select :row, id from report where cast(:row as text) is not null
        on conflict (row_key, report_id) do update
        set attempts = l.attempts + 1
      )
      """
          + ("select id, " + IS_DISPUTE + " as dispute from report, given");

  /** Salted with the report's id, so that the digests of one address cannot be linked. */
  private static final String DIGEST = "sha256(convert_to(id || ' ' || mailbox, 'UTF8'))";

  private static final String HAS_MAILBOX =
      "(select " + DIGEST + " = any(address_digests) from cast(:mailbox as text) mailbox)";

  static final String LABEL =
      "update rejected_report set email_reference = :reference, address_digests = array(select "
          + DIGEST
          + " from unnest(cast(:mailboxes as text[])) mailbox) where id = :id";

  static final String ERASE_DIGESTS =
      "update rejected_report set address_digests = null where " + HAS_MAILBOX;

  /**
   * An erased order matches every address, so a second customer of its number causes no dispute.
   * Any open report of the number may be theirs if it names another brand, or could be an order or
   * payment and has failed for anything but the order's status.
   */
  private static final String HAS_SECOND_CUSTOMER =
      """
      exists (
        select from rejected_report
        where coalesce(order_number, order_id::text) = %s
          and (problem ->> 'type' = :otherCustomer
            or (kind in ('order', 'confirmation', 'payment', 'unknown') and problem ->> 'type' <> :notPending)))
      """;

  static final String SECOND_CUSTOMER = "select " + HAS_SECOND_CUSTOMER.formatted(":number");

  static final String ERASE_OF_ERASED_ORDER =
      """
      update rejected_report r
      set address_digests = null
      where id = :id
        and exists (select from orders o join erased_order e on e.order_id = o.id where o.order_number = r.order_number)
        and not
      """
          + HAS_SECOND_CUSTOMER.formatted("r.order_number");

  /**
   * A report that was rejected without a valid reference is resolved by any reference. One that
   * named another customer is not resolved by a repeated report, which may be the other store's,
   * nor by any report while its row is failed. One that went to an unknown path has no kind, so it
   * is resolved by a report with exactly its reference. Without a reference, that report must be
   * new, because a repeated payment says nothing about a misdirected cancellation.
   */
  private static final String RESOLVE =
      """
      delete from rejected_report
      where (kind = :kind
          or (kind = 'unknown' and problem::jsonb @> '{"status": 404}' and reference is not distinct from cast(:reference as text)
              and (:created or reference is not null)))
        and ((:created and not exists (select from rejected_row where report_id = rejected_report.id)) or not
      """
          + NAMES_ANOTHER_CUSTOMER
          + """
      )
        and (reference is null or reference = cast(:reference as text))
        and coalesce(order_number, order_id::text) =
      """;

  // Two statements: with a null parameter, PostgreSQL would plan a shared one for every report.
  static final String RESOLVE_BY_NUMBER = RESOLVE + "cast(:number as text)";
  static final String RESOLVE_BY_ID = RESOLVE + "coalesce(" + NUMBER + ", cast(:order as text))";

  /**
   * An email is identified by KIND/KEY, whatever its order. A conflict is not resolved by a repeat
   * of the email that holds the key. A new email also resolves a report with an invalid part: an
   * unreadable kind matches any kind, one with spaces or dots matches the kind with the same
   * letters, and an unreadable key matches any key of its order.
   *
   * <p>Here and in {@link #RELEASE_ROWS}, a subquery hides the length of an array. PostgreSQL would
   * otherwise plan the statement again for each single report.
   */
  static final String RESOLVE_EMAILS =
      """
      delete from rejected_report
      using unnest((select cast(:names as text[])), (select cast(:numbers as text[])), (select cast(:created as boolean[])))
        accepted (name, number, created)
      where kind = 'email'
        and ((reference = name and not problem::jsonb @> '{"status": 409}')
          or (created
            and (coalesce(split_part(reference, '/', 1), '') in ('', split_part(name, '/', 1))
              or (reference ~ '^[^/]*[ .]'
                and translate(split_part(reference, '/', 1), ' ._-', '') = translate(split_part(name, '/', 1), '_-', '')))
            and (substring(reference from '/.*') = substring(name from '/.*')
              or (coalesce(reference, '') !~ '/.' and order_number = number))))
      """;

  static final String DISPUTES =
      """
      select coalesce(disputed_address, '')
      from rejected_report
      where coalesce(order_number, order_id::text) = :number and
      """
          + IS_DISPUTE;

  static final String WITH_ADDRESS =
      "select id, order_number, disputed_address from rejected_report where disputed_address is not null";

  static final String ERASE_ADDRESS =
      "update rejected_report set disputed_address = null where id = :id";

  static final String AWAITS_REJECTED_PAYMENT =
      """
      select count(*) > 0
      from rejected_report r
      where coalesce(r.order_number, r.order_id::text) = :number
        and kind = 'payment'
        and exists (select from orders where order_number = :number and status = 'PENDING')
        and not
      """
          + NAMES_ANOTHER_CUSTOMER;

  /** Takes the rows' attempts out of their reports, and deletes a report that has no others. */
  static final String RELEASE_ROWS =
      """
      with released as (
        delete from rejected_row
        where row_key = any(cast((select :rows) as text[])) and report_id is distinct from cast(:except as bigint)
        returning report_id, attempts
      )
      merge into rejected_report r
      using (select report_id, sum(attempts) as attempts from released group by report_id) released
        on r.id = released.report_id
      when matched and r.attempts <= released.attempts then delete
      when matched then update set attempts = r.attempts - released.attempts
      """;

  static final String OF_ORDER =
      """
      select *
      from rejected_report
      where coalesce(order_number, order_id::text) = :order
      order by last_at desc
      limit :limit
      """;

  /** The table is small enough to scan. The texts are in lower case and have no leading #. */
  static final String SEARCH =
      """
      select r.*
      from rejected_report r
      cross join lateral (
        select bool_or(name = text) as exact
        from unnest(array[order_number, email_reference, case kind when 'email' then substring(reference from '/(.*)') else reference end]) stored,
             lower(ltrim(stored, '# ')) name,
             unnest(cast(:texts as text[])) text
        where starts_with(name, text)) found
      where exact is not null or cast(order_id as text) = any(:texts) or
      """
          + HAS_MAILBOX
          + " order by exact desc, last_at desc limit :limit";

  static final String NEWEST =
      """
      select *
      from rejected_report
      order by last_at desc
      limit :limit
      """;

  /**
   * Rows with neither an order number nor a key share a report although they have nothing in
   * common.
   */
  static final String ROWS_OF =
      """
      select row_key
      from rejected_row
      join rejected_report r on r.id = report_id
      where r.id = :id and (r.order_number is not null or (r.kind = 'email' and r.reference ~ '/.'))
      """;

  /** Rows without a key share a report, whose reference is only that of the latest. */
  static final String REFERENCES_OF_ROWS =
      """
      select row_key, email_reference
      from rejected_row
      join rejected_report r on r.id = report_id
      where row_key = any(:rows) and email_reference is not null and r.reference ~ '/.'
      """;

  static final String HAS_ROW = "select exists (select from rejected_row where row_key = :row)";

  static final String COUNT = "select count(*) from rejected_report";

  static final String COUNT_WRONG_RECIPIENTS =
      """
      select count(*) as open, count(*) filter (where first_at > now() - interval '1 hour') as last_hour, max(first_at) as latest_at,
             (select count(*) from rejected_row join rejected_report r on r.id = report_id where r.wrong_recipient) as rows
      from rejected_report
      where wrong_recipient
      """;

  static final String NEEDS_OPERATOR =
      "select exists (select from rejected_report where id = :id and not wrong_recipient)";

  static final String IS_WRONG_RECIPIENT =
      "select count(*) > 0 from rejected_report where id = :id and wrong_recipient and "
          + HAS_MAILBOX;

  static final String DISMISS = "delete from rejected_report where id = :id returning *";

  /** A dispute or a failed correction withholds emails for as long as its row is failed. */
  static final String PRUNE =
      """
      delete from rejected_report r
      where (last_at < now() - cast(:retention as interval)
          or id in (select id from rejected_report order by last_at desc offset :limit))
        and (kind <> 'correction' or failed_corrections(order_number) = '{}')
        and not (exists (select from rejected_row where report_id = r.id) and
      """
          + IS_DISPUTE
          + ")";

  private RejectedReportSql() {}
}
