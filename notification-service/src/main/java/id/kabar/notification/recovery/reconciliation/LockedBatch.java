package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.store.QueueStatements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Posts a batch in a transaction. If PostgreSQL has ended that, the request may have overwritten
 * another instance's later one, so the statement {@code requeue} has the events posted again.
 */
record LockedBatch(TransactionTemplate transaction, QueueStatements statements, String requeue) {

  /** The step adds its events to the list before its request, and returns whether to continue. */
  boolean post(Predicate<List<UUID>> step) {
    List<UUID> events = new ArrayList<>();
    try {
      return transaction.execute(_ -> step.test(events));
    } catch (DataAccessException | TransactionException e) {
      if (!events.isEmpty()) {
        statements.update(requeue, Map.of("events", events.toArray(UUID[]::new)));
      }
      throw e;
    }
  }
}
