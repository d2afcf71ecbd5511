package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** Returns dead letters to the inbox. Due times set the pace, so a replay needs no worker. */
@Component
class ReplayQueue {

  private static final String REPLAY = SqlFile.read(ReplayQueue.class, "replay.sql");

  private static final String LOCK =
      "select id from dead_letter where id = any(cast(:ids as bigint[])) order by id for update";

  private static final String CLEAR_UNKNOWN_OUTCOME =
      SqlFile.read(ReplayQueue.class, "clear-unknown-outcome.sql");

  private final JdbcClient jdbc;
  private final QueueStatements statements;
  private final MeterRegistry meters;

  ReplayQueue(JdbcClient jdbc, QueueStatements statements, MeterRegistry meters) {
    this.jdbc = jdbc;
    this.statements = statements;
    this.meters = meters;
    for (ReplayKind kind : ReplayKind.values()) {
      count(kind, 0);
    }
  }

  /**
   * Enqueues dead letters in the caller's transaction, and returns how many.
   *
   * @param force whether to include those that are already replayed
   */
  int replay(
      List<Long> ids, ReplayRequest request, ReplayKind kind, @Nullable Long job, boolean force) {
    Long[] array = ids.toArray(Long[]::new);
    if (kind == ReplayKind.REPLAY) { // an operator's replay waits for locks instead of skipping
      jdbc.sql(LOCK).param("ids", array).query(Long.class).list();
    }
    Map<String, @Nullable Object> parameters = new HashMap<>();
    parameters.put("ids", array);
    parameters.put("operator", request.by());
    parameters.put("reason", request.reason());
    parameters.put("filter", request.filter());
    parameters.put("interval", request.interval().toString());
    parameters.put("kind", kind.name());
    parameters.put("job", job);
    parameters.put("force", force);
    parameters.put("story", Story.isEnabled());
    int replayed =
        statements
            .query(
                REPLAY,
                parameters,
                (row, _) -> {
                  logReplayed(row, kind);
                  return row.getInt(1);
                })
            .getFirst();
    count(kind, replayed);
    return replayed;
  }

  private static void logReplayed(ResultSet row, ReplayKind kind) throws SQLException {
    String step =
        switch (kind) {
          case REPLAY -> "Replayed the dead letter at an operator's request";
          case REDRIVE -> "Replayed the dead letter automatically";
          case PROBE -> "Replayed the dead letter automatically, to probe the provider";
        };
    UUID[] events = (UUID[]) row.getArray("event_ids").getArray();
    UUID[] orders = (UUID[]) row.getArray("order_ids").getArray();
    for (int i = 0; i < events.length; i++) {
      Story.log(orders[i], events[i], step);
    }
  }

  /**
   * Replays one dead letter for a person; with a reason, by force. Returns false if it has changed.
   */
  @Transactional
  boolean replayOne(DeadLetter deadLetter, String operator, @Nullable String forceReason) {
    clearUnknownOutcomes(List.of(deadLetter));
    var request = new ReplayRequest(operator, forceReason, "", 1);
    if (replay(List.of(deadLetter.id()), request, ReplayKind.REPLAY, null, forceReason != null)
        == 0) {
      TransactionAspectSupport.currentTransactionStatus()
          .setRollbackOnly(); // the outcome stays unknown
      return false;
    }
    return true;
  }

  /** A replay that was forced for another reason leaves its outcome unknown. */
  void clearUnknownOutcomes(List<DeadLetter> replayed) {
    clearUnknownOutcome(
        replayed.stream()
            .filter(deadLetter -> deadLetter.refusal() == Refusal.OUTCOME_UNKNOWN)
            .map(DeadLetter::eventId)
            .toArray(UUID[]::new));
  }

  private void count(ReplayKind kind, int replayed) {
    meters
        .counter("notification.replayed", "round", kind.name().toLowerCase(Locale.ROOT))
        .increment(replayed);
  }

  /**
   * Allows dead letters to be sent although an earlier attempt may have been accepted. Call it in
   * the transaction that replays them, before the replay.
   */
  void clearUnknownOutcome(UUID... eventIds) {
    statements.update(CLEAR_UNKNOWN_OUTCOME, Map.of("events", eventIds));
  }
}
