package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.event.Rows;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.recovery.reconciliation.AttentionOutcomes.Attention;
import id.kabar.notification.recovery.reconciliation.FinishedEmails.Outcome;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.tasks.PeriodicTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** After a restore, copies the outcomes from the shop's outbox; a trigger settles their emails. */
@Component
class RestoredOutcomes {

  private static final String WANTED =
      "select wanted_at::text || ledger_server() from outcome_recovery where wanted_at is not null";

  private static final String STORE =
      """
      insert into restored_outcome
      select * from json_to_recordset(cast(:outcomes as json)) as o (event_id uuid, outcome text)
      on conflict do nothing
      """;

  private static final String FINISH =
      "update outcome_recovery set wanted_at = null, read_on = ledger_server() where wanted_at::text || ledger_server() = :wanted";

  private record Page(List<Outcome> outcomes, List<Attention> attention, @Nullable Long next) {

    List<Outcome> all() {
      List<Outcome> all = new ArrayList<>(outcomes);
      attention.forEach(it -> all.add(new Outcome(it.eventId(), "attention " + it.reason())));
      return all;
    }
  }

  private final QueueStatements statements;
  private final TransactionTemplate transaction;
  private final OrderService orders;
  private final OrderServiceClient client;

  RestoredOutcomes(
      QueueStatements statements,
      TransactionTemplate transaction,
      OrderService orders,
      OrderServiceClient client) {
    this.statements = statements;
    this.transaction = transaction;
    this.orders = orders;
    this.client = client;
  }

  /** Safe to repeat, and to run on several instances. */
  @Scheduled(fixedDelay = 1_000)
  void read() {
    for (String wanted : statements.query(WANTED, Map.of(), (row, _) -> row.getString(1))) {
      if (copy(orders.shopOutbox())) {
        statements.update(FINISH, Map.of("wanted", wanted));
      } else {
        PeriodicTasks.markSkipped();
      }
    }
  }

  /** Returns false if the table is unreadable, so that it may have outcomes. */
  private boolean copy(ShopOutbox table) {
    Long after = Boolean.TRUE.equals(table.keepsOutcomes()) ? 0L : null;
    while (after != null) {
      Page page =
          client.list(Page.class, Duration.ofSeconds(10), "/email-outcomes?after={id}", after);
      transaction.executeWithoutResult(
          _ -> {
            // An email is either in the inbox now, or its trigger will see these outcomes.
            statements.update("lock table inbox in exclusive mode", Map.of());
            statements.update(STORE, Map.of("outcomes", Rows.of(page.all())));
          });
      after = page.next();
    }
    return table.problem() == null;
  }
}
