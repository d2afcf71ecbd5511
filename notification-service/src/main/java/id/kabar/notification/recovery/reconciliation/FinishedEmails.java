package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Posts the outcomes of finished emails to order-service, for the rows of the shop's outbox. */
@Component
class FinishedEmails {

  private static final int BATCH = 500;
  private static final String TAKE = SqlFile.read(FinishedEmails.class, "take-finished-emails.sql");
  private static final String REQUEUE =
      "insert into finished_email (event_id) select unnest(cast(:events as uuid[]))";
  private static final String LIMIT_BACKLOG =
      "delete from finished_email where id < (select max(id) - 1000000 from finished_email)";

  record Outcome(UUID eventId, @Nullable String outcome) {}

  private final QueueStatements statements;
  private final LockedBatch locked;
  private final LedgerCheckpoints checkpoints;
  private final OrderServiceClient orders;

  FinishedEmails(
      QueueStatements statements,
      TransactionTemplate transaction,
      LedgerCheckpoints checkpoints,
      OrderServiceClient orders) {
    this.statements = statements;
    this.locked = new LockedBatch(transaction, statements, REQUEUE);
    this.checkpoints = checkpoints;
    this.orders = orders;
  }

  @Scheduled(fixedDelay = 1_000)
  void post() {
    try {
      while (locked.post(this::postBatch)) {}
    } catch (OrderServiceException e) {
      statements.update(LIMIT_BACKLOG, Map.of());
      throw e;
    }
  }

  /** The batch stays locked during the request, so no instance overtakes it with a later one. */
  private boolean postBatch(List<UUID> events) {
    var parameters = Map.of("limit", BATCH, "seen", checkpoints.requiredPosition());
    List<Outcome> batch =
        statements.query(TAKE, parameters, new DataClassRowMapper<>(Outcome.class));
    List<Outcome> known = batch.stream().filter(each -> each.outcome() != null).toList();
    if (!known.isEmpty()) {
      known.forEach(each -> events.add(each.eventId()));
      orders.post(Map.of("outcomes", known), Duration.ofSeconds(3), "/email-outcomes");
    }
    return batch.size() == BATCH;
  }
}
