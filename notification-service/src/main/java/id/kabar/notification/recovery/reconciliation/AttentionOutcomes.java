package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.tasks.PeriodicTasks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Posts which emails need a person to order-service, for the rows of the shop's outbox. */
@Component
class AttentionOutcomes {

  private static final int BATCH = 500;
  private static final String NOTE = SqlFile.read(AttentionOutcomes.class, "note-attention.sql");
  private static final String TAKE = SqlFile.read(AttentionOutcomes.class, "take-attention.sql");
  private static final String REQUEUE =
      """
      insert into attention_outcome (event_id) select unnest(cast(:events as uuid[])) order by 1
      on conflict (event_id) do update set post_at = now()
      """;
  private static final String LIMIT_BACKLOG =
      "delete from attention_outcome where reason is null and post_at < now() - interval '30 days'";

  /** Without a reason, the email no longer needs a person. */
  record Attention(UUID eventId, @Nullable String reason) {}

  private final QueueStatements statements;
  private final LockedBatch locked;
  private final LedgerCheckpoints checkpoints;
  private final OrderServiceClient orders;
  private final DeadLetterRules rules;
  private final FinishedEmails finished;
  private final Semaphore posting = new Semaphore(1);

  AttentionOutcomes(
      QueueStatements statements,
      TransactionTemplate transaction,
      LedgerCheckpoints checkpoints,
      OrderServiceClient orders,
      DeadLetterRules rules,
      FinishedEmails finished) {
    this.statements = statements;
    this.locked = new LockedBatch(transaction, statements, REQUEUE);
    this.checkpoints = checkpoints;
    this.orders = orders;
    this.rules = rules;
    this.finished = finished;
  }

  @Scheduled(fixedRate = 5_000)
  void post() {
    if (!posting.tryAcquire()) {
      return;
    }
    try {
      statements.update(LIMIT_BACKLOG, Map.of());
      boolean changed = statements.update(NOTE, rules.parameters()) > 0;
      PeriodicTasks.runIndependently(
          () -> {
            if (changed) {
              finished.post(); // first, or a discarded email's row would briefly have no outcome
            }
          },
          () -> {
            while (locked.post(this::postBatch)) {}
          });
    } finally {
      posting.release();
    }
  }

  /** The batch stays locked during the request, so no instance overtakes it with a later one. */
  private boolean postBatch(List<UUID> events) {
    var parameters = Map.of("limit", BATCH, "seen", checkpoints.requiredPosition());
    List<Attention> batch =
        statements.query(TAKE, parameters, new DataClassRowMapper<>(Attention.class));
    if (!batch.isEmpty()) {
      batch.forEach(each -> events.add(each.eventId()));
      orders.post(Map.of("attention", batch), Duration.ofSeconds(3), "/email-outcomes/attention");
    }
    return batch.size() == BATCH;
  }
}
