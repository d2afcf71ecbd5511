package id.kabar.notification.orderservice;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The stored copy of {@link CorrectedOrders}, which all instances share. */
final class CorrectedOrderTable {

  private static final String STATE =
      """
      select revision, completed_on, ledger_server() || '/' || coalesce(extract(epoch from rewound_at), 0) as database,
             coalesce(rewound_at > created_at, false) as rewound
      from corrected_order_state, ledger_checkpoint
      """;

  /**
   * The update comes first, so that concurrent writers queue instead of deadlocking, and commit in
   * the order of their revisions.
   */
  private static final String ADD =
      """
      with revised as (
          update corrected_order_state set revision = revision + 1 returning revision
      )
      insert into corrected_order as c (order_id, erased, revision)
      select distinct id, :erased, revision
      from revised, unnest(:ids) as id
      on conflict (order_id) do update
      set erased = true, revision = excluded.revision
      where excluded.erased and not c.erased
      """;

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

  /** Has no effect on a database that has changed since the state was read. */
  void markComplete(State state) {
    jdbc.sql("update corrected_order_state set completed_on = ?").param(state.database()).update();
  }
}
