package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.intake.recovery.RowOutcomeSql;

/**
 * The statements for all databases. {@link Dialect} expands {@code NOW}, {@code STORES_UTF8},
 * {@code EACH_ID}, {@code EPOCH_MS[time]}, and two macros that return bytes: {@code UTF8[text]},
 * and {@code ASCII[text]}, which never fails but may garble other characters.
 *
 * <p>Rows are locked and written by primary key only. InnoDB would otherwise keep locks on entries
 * of the secondary index whose rows it skipped, and replicas would deadlock.
 *
 * <p>Only the shop can add columns, so {@code due_ms} and {@code waited_ms} have several meanings.
 * {@link Row} decodes them, and {@link Mark} encodes them.
 *
 * <pre>
 * row          due_ms                waited_ms
 * new          0                     0, or after a retry the failure's AddressHash
 * recovering   -1                    0
 * postponed    the next attempt      the wait so far
 * failed       0                     an AddressHash, which is 0 or negative
 * done         when it became done   1 if recorded; 0 if erased, or older than applied_row
 * </pre>
 */
public final class ShopOutboxSql {

  /** Starts each transaction. One condition with "or" would not use the primary key. */
  public static final String START =
      """
      select EPOCH_MS[NOW] as millis,
             exists (select 1 from kabar_outbox where id = 0) or exists (select 1 from kabar_outbox where id is null) as unnumbered
      """;

  public static final String IS_ANY_ID_SHARED =
      "select count(*) > count(distinct id) from kabar_outbox where id in (select id from kabar_outbox where status = 'waiting')";

  /** Matches no row, but needs every column, the privileges and a writable database. */
  public static final String PROBE =
      """
      update kabar_outbox
      set status = status, payload = payload, error = error, warnings = warnings, order_number = order_number,
          processed_at = processed_at, due_ms = due_ms, waited_ms = waited_ms
      where id = -1 and type is null and created_at is null
      """;

  /** There is no cursor, so a row that commits late is found by the next poll. */
  public static final String DUE =
      """
      select id, due_ms <= 0 as is_new
      from kabar_outbox
      where status = 'waiting' and due_ms <= :now
      order by due_ms, id
      limit :limit
      """;

  /** The clock is not in the condition, where it would make this read all postponed rows. */
  public static final String IS_ANY_DUE =
      "select due_ms <= EPOCH_MS[NOW] from kabar_outbox where status = 'waiting' order by due_ms, id limit 1";

  public static final String POSTPONED =
      """
      select id
      from kabar_outbox
      where status = 'waiting' and order_number in (:orderNumbers) and due_ms > 0
        and (id < :firstUnread or warnings like 'lost:%')
      """;

  /**
   * The type "correction" sorts outside the other types in any case and with any padding, which
   * lets MySQL use kabar_outbox_correction. Without that index, this reads all waiting and failed
   * rows.
   */
  public static final String OPEN_CORRECTIONS =
      """
      select id, EPOCH_MS[created_at] as created_ms, EPOCH_MS[processed_at] as processed_ms,
             status = 'failed' as failed, order_number, waited_ms
      from kabar_outbox
      where status in ('waiting', 'failed') and (type < 'e' or type > 't') and lower(type) like '%correction%'
      """;

  /** Without the hash of the address that has failed, a retried correction is ranked by its id. */
  public static final String CLEAR_FAILED_ADDRESS =
      "update kabar_outbox set waited_ms = 0 where id = ? and status = 'waiting' and waited_ms < 0";

  public static final String LAST_ROW =
      "select id, EPOCH_MS[created_at] as created_ms from kabar_outbox order by id desc limit 1";

  public static final String LOCK =
      "select id from kabar_outbox where id in (:ids) for update skip locked";

  public static final String LOCK_FOR_TAKING =
      "select id, status, warnings from kabar_outbox where id in (:ids) for update skip locked";

  private static final String READ_WITHOUT_PAYLOAD =
      """
      select id, status, due_ms, waited_ms, order_number, warnings,
             EPOCH_MS[created_at] as created_ms,
             case when due_ms > 0 and error is not null then EPOCH_MS[processed_at] end as postponed_ms,
             ASCII[left(type, 100)] as type
      """;

  /**
   * {@link Payload#startIn} reads its two forms. PostgreSQL sends text as it is, but bytes in hex.
   */
  public static final String READ =
      READ_WITHOUT_PAYLOAD
          + """
          , octet_length(payload) as size,
            case when STORES_UTF8 and octet_length(payload) < :bytes then payload end as whole,
            case when not STORES_UTF8 or octet_length(payload) >= :bytes
                 then substring(UTF8[left(payload, :bytes)] from 1 for :bytes) end as payload
          from kabar_outbox
          where id in (:ids)
          """;

  /** InnoDB reads the whole payload for any function of it. */
  public static final String READ_LARGE =
      READ_WITHOUT_PAYLOAD + "from kabar_outbox where id in (:ids)";

  /** The payload from the first mention of the field orderNumber; null if there is none. */
  public static final String READ_FROM_ORDER_NUMBER =
      """
      select substring(UTF8[payload] from nullif(position('"orderNumber"' in UTF8[payload]), 0) for :bytes)
      from kabar_outbox
      where id = :id and octet_length(payload) <= :maxBytes
      """;

  public static final String MARK =
      """
      update kabar_outbox
      set status = :status, error = :error, warnings = :warnings, order_number = :orderNumber,
          processed_at = NOW, due_ms = :due, waited_ms = :waited,
          payload = case when :keepPayload then payload end
      where id = EACH_ID
      """;

  public static final String TAKE =
      "update kabar_outbox set warnings = :warnings where id = EACH_ID";

  /** An erased or expired row has another error than the row of a requested change. */
  public static final String DONE_AFTER =
      """
      select id, due_ms, EPOCH_MS[created_at] as created_ms, left(type, 100) as type, order_number,
             waited_ms = 1 as recorded, payload is not null as has_payload,
             case when error is not null then warnings end as change_id
      from kabar_outbox
      where status = 'done' and due_ms between :due and :until and (due_ms > :due or id > :id)
        and (error is null or error = 'recorded')
      order by due_ms, id
      limit :limit
      """;

  public static final String ERASED_SINCE =
      """
      select id, EPOCH_MS[created_at] as created_ms
      from kabar_outbox
      where status = 'done' and due_ms between :due and :until and error = :erased
      """;

  public static final String REOPEN =
      """
      update kabar_outbox
      set status = :status, error = :error, warnings = :warnings, due_ms = :due, waited_ms = 0
      where id = :id and lower(status) = 'done' and error is null
      """;

  public static final String DISPUTES =
      """
      select id, EPOCH_MS[created_at] as created_ms, order_number
      from kabar_outbox
      where status = 'failed' and waited_ms = :mark and order_number is not null
      """;

  public static final String UNFINISHED =
      """
      select id, EPOCH_MS[created_at] as created_ms
      from kabar_outbox
      where status in ('waiting', 'failed')
      """;

  public static final String MARK_LOST =
      TAKE + " and lower(status) <> 'done' and coalesce(warnings, '') not like 'lost:%'";

  public static final String EXPIRED_DONE =
      """
      select id
      from kabar_outbox
      where status = 'done' and due_ms <= :before
      order by due_ms, id
      limit :limit
      """;

  public static final String EXPIRED_FAILED =
      """
      select id
      from kabar_outbox
      where status = 'failed' and payload is not null and EPOCH_MS[coalesce(processed_at, created_at)] <= :before
      limit :limit
      """;

  /** Rows that were postponed before the database's clock was set back. */
  public static final String DUE_TOO_LATE =
      "select id from kabar_outbox where status = 'waiting' and due_ms > :before limit :limit";

  /** Here and below, lower() keeps the planner on the primary key. */
  public static final String DELETE =
      "delete from kabar_outbox where id = :id and lower(status) = :status";

  public static final String ERASE_PAYLOAD =
      "update kabar_outbox set payload = null where id = :id and lower(status) = :status";

  public static final String MAKE_DUE =
      "update kabar_outbox set due_ms = 1 where id = :id and lower(status) = :status";

  /** A row without a counted wait has its age, so that a lasting outage still makes it late. */
  public static final String TOTAL =
      "select ("
          + RowOutcomeSql.HAS_COLUMN
          + ") as keeps_outcomes, "
          + """
      count(*) as total, EPOCH_MS[min(created_at)] as oldest_ms,
             min(case when due_ms = 0 then EPOCH_MS[created_at] else due_ms end) as first_due_ms,
             max(case when waited_ms > 0 then waited_ms else EPOCH_MS[NOW] - EPOCH_MS[created_at] end) as longest_wait_ms,
             min(case when due_ms <= 0 then id end) as first_unread, max(case when due_ms <= 0 then id end) as last_unread
      from kabar_outbox
      where status = :status
      """;

  public static final String OLDEST =
      """
      select id, ASCII[left(type, 100)] as type, order_number, status, EPOCH_MS[created_at] as created_ms, error
      from kabar_outbox
      where status = :status
      order by created_at, id
      limit :limit
      """;

  public static final String FAILED_ROW =
      "select id, EPOCH_MS[created_at] as created_ms from kabar_outbox where id = :id and status = 'failed'";

  /** A correction may have a mistyped number, so it is retried only by its id. */
  public static final String RETRIABLE =
      """
      select id
      from kabar_outbox
      where status = 'failed' and payload is not null and lower(coalesce(type, '')) not like '%correction%'
      """;

  public static final String RETRY =
      """
      update kabar_outbox
      set status = 'waiting', payload = coalesce(:payload, payload)
      where id = :id and lower(status) = 'failed'
      """;

  private ShopOutboxSql() {}
}
