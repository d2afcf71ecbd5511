package id.kabar.notification.orderservice;

import id.kabar.notification.event.Rows;
import id.kabar.notification.orderservice.AddressState.Confirmed;
import id.kabar.support.database.SqlFile;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The stored copy of {@link CorrectedOrders}, which all instances share. */
final class CorrectedOrderTable {

  private static final String STATE =
      SqlFile.read(CorrectedOrderTable.class, "corrected-order-state.sql");
  private static final String ADD =
      SqlFile.read(CorrectedOrderTable.class, "add-corrected-orders.sql");
  private static final String ADD_CONFIRMED =
      SqlFile.read(CorrectedOrderTable.class, "add-confirmed-addresses.sql");

  /**
   * The state of the table.
   *
   * @param completedOn the value of {@code database} when order-service's list was stored
   * @param database changes with every restart, failover and restore
   * @param rewound whether a restore was detected since the table has existed
   */
  record State(long revision, @Nullable String completedOn, String database, boolean rewound) {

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

  List<UUID> idsFrom(long revision, boolean erased) {
    return jdbc.sql("select order_id from corrected_order where revision >= ? and erased = ?")
        .params(revision, erased)
        .query((row, _) -> row.getObject(1, UUID.class))
        .list();
  }

  void add(Collection<UUID> ids, boolean erased) {
    if (!ids.isEmpty()) {
      jdbc.sql(ADD).param("ids", ids.toArray(UUID[]::new)).param("erased", erased).update();
    }
  }

  void addConfirmed(Collection<Confirmed> addresses) {
    if (!addresses.isEmpty()) {
      jdbc.sql(ADD_CONFIRMED).param("addresses", Rows.of(addresses)).update();
    }
  }

  Optional<Confirmed> confirmed(UUID orderKey) {
    return jdbc.sql(
            "select order_key, digest, confirmed_at from confirmed_address where order_key = ?")
        .param(orderKey)
        .query(Confirmed.class)
        .optional();
  }

  /** Has no effect on a database that has changed since the state was read. */
  void markComplete(State state) {
    jdbc.sql("update corrected_order_state set completed_on = ?").param(state.database()).update();
  }
}
