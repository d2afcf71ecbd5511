package id.kabar.notification.orderservice;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.event.Rows;
import id.kabar.notification.orderservice.AddressState.Confirmed;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

/** The stored copy of {@link CorrectedOrders}, which all instances share. */
final class CorrectedOrderTable {

  private static final String STATE =
      SqlFile.read(CorrectedOrderTable.class, "corrected-order-state.sql");
  private static final String ADD =
      SqlFile.read(CorrectedOrderTable.class, "add-corrected-orders.sql");
  private static final String FINISH_PAGE =
      SqlFile.read(CorrectedOrderTable.class, "finish-page.sql");
  private static final String LATEST =
      SqlFile.read(CorrectedOrderTable.class, "latest-corrected-orders.sql");

  /**
   * The state of the table.
   *
   * @param completedOn the value of {@code database} when order-service's list was stored
   * @param database changes with every restart, failover and restore
   * @param rewound whether a restore was detected since the table has existed
   * @param nextCursor the last stored change of order-service's list
   * @param ordersRestoredAt the restore of order-service's database that the cursor follows; null
   *     before the first page
   */
  record State(
      long revision,
      @Nullable String completedOn,
      String database,
      boolean rewound,
      UUID nextCursor,
      @Nullable Instant ordersRestoredAt) {

    boolean isComplete() {
      return database.equals(completedOn);
    }

    /** Returns whether the table can only have grown since the earlier state. */
    boolean continues(State earlier) {
      return database.equals(earlier.database) && revision >= earlier.revision;
    }

    /** An installation that has never obtained the list keeps sending until it is restored. */
    boolean mayHaveLostEntries() {
      return completedOn == null ? rewound : !isComplete();
    }
  }

  private final JdbcClient jdbc;

  CorrectedOrderTable(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  State state() {
    return jdbc.sql(STATE).query(State.class).single();
  }

  /** The entries of these ids, without their addresses. */
  Map<UUID, ListEntry> find(UUID[] ids) {
    return jdbc
        .sql("select order_id, erased from corrected_order where order_id = any(?)")
        .param(ids)
        .query((row, _) -> ListEntry.of(row.getObject(1, UUID.class), row.getBoolean(2)))
        .list()
        .stream()
        .collect(toMap(ListEntry::id, identity()));
  }

  /** The latest entries that have changed after this revision, oldest first. */
  List<ListEntry> latestAfter(long revision) {
    return jdbc.sql(LATEST)
        .param("revision", revision)
        .param("limit", RecentEntries.LIMIT)
        .query(ListEntry.class)
        .list();
  }

  void add(Collection<ListEntry> entries) {
    if (!entries.isEmpty()) {
      jdbc.sql(ADD).param("entries", rows(entries)).update();
    }
  }

  /**
   * Stores a page, its tasks and the next cursor in one round trip, which is one transaction.
   *
   * @param state from before the page was requested
   * @param corrected the orders whose waiting emails are retried
   */
  void addPage(State state, ListPage page, List<UUID> corrected) {
    jdbc.sql(ADD + ";" + FINISH_PAGE)
        .param("entries", rows(page.entries()))
        .param("cursor", state.nextCursor())
        .param("nextCursor", page.nextCursor())
        .param("ordersRestoredAt", Objects.toString(page.restoredAt(), null))
        .param("corrected", corrected.toArray(UUID[]::new))
        .param(
            "formerAddresses", JsonMapper.shared().writeValueAsString(page.erasedFormerAddresses()))
        .update();
  }

  /** One statement cannot write a row twice. */
  private static String rows(Collection<ListEntry> entries) {
    return Rows.of(
        entries.stream().collect(toMap(ListEntry::id, identity(), ListEntry::merge)).values());
  }

  Optional<Confirmed> confirmed(UUID orderKey) {
    return jdbc.sql("select digest, confirmed_at from confirmed_address where order_key = ?")
        .param(orderKey)
        .query(Confirmed.class)
        .optional();
  }

  /** Makes all instances request the whole list, and emails wait for its last page. */
  void startOver() {
    jdbc.sql(
            "update corrected_order_state set next_cursor = default, orders_restored_at = null, completed_on = ''")
        .update();
  }

  /** Makes the emails of every instance wait until one has received the list's last page. */
  void markIncomplete() {
    jdbc.sql("update corrected_order_state set completed_on = ''").update();
  }

  /** Has no effect on a database that has changed since the state was read. */
  void markComplete(State state) {
    jdbc.sql("update corrected_order_state set completed_on = ?").param(state.database()).update();
  }
}
