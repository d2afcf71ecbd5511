package id.kabar.notification.recovery.redelivery;

import static java.util.stream.Collectors.toMap;

import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.EmailStatuses;
import id.kabar.notification.status.HistoryQueries;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Reads the emails of an order under locks, so that a decision still holds when it is carried out.
 */
@Component
class LockedEmails {

  /** Delivery reports also lock the ledger row before the dead letter. */
  private static final String LOCK_EMAIL =
      "select from processed_event where event_id = ? for no key update";

  /** Serializes all requests, so that their limits hold. */
  private static final String LOCK_REQUESTS = "select pg_advisory_xact_lock(hashtext('resend'))";

  private static final String LOCK_DEAD_LETTERS =
      "select from dead_letter where order_id = ? order by id for update";

  private final OrderService orders;
  private final HistoryQueries queries;
  private final EmailStatuses statuses;
  private final LedgerCheckpoints ledger;
  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;

  LockedEmails(
      OrderService orders,
      HistoryQueries queries,
      EmailStatuses statuses,
      LedgerCheckpoints ledger,
      JdbcClient jdbc,
      TransactionTemplate transaction) {
    this.orders = orders;
    this.queries = queries;
    this.statuses = statuses;
    this.ledger = ledger;
    this.jdbc = jdbc;
    this.transaction = transaction;
  }

  /** Runs the action in a transaction; {@code email} is the one whose ledger row it may change. */
  void withEvents(UUID order, @Nullable UUID email, Consumer<List<EmailFacts>> action) {
    withEvents(order, email, _ -> false, action);
  }

  /**
   * The same after a change, which returns whether it took effect, and is undone if the action
   * fails.
   */
  void withEvents(
      UUID order,
      @Nullable UUID email,
      Predicate<List<EmailFacts>> change,
      Consumer<List<EmailFacts>> action) {
    run(order, email, orders.activity(order), change, action);
  }

  /** The same without a request to order-service. */
  void withoutEvents(UUID order, UUID email, Consumer<List<EmailFacts>> action) {
    run(order, email, OrderActivity.NONE, _ -> false, action);
  }

  /** Call it from an action whose effect the recovery of a restored ledger would not undo. */
  void requireCheckedLedger() {
    if (ledger.isBeingChecked()) {
      throw new RedeliveryRejected(Obstacle.LEDGER_BEING_CHECKED);
    }
  }

  static EmailFacts find(List<EmailFacts> emails, UUID id) {
    return emails.stream()
        .filter(each -> id.equals(each.id()))
        .findFirst()
        .orElseThrow(() -> new RedeliveryRejected(Obstacle.NO_SUCH_EMAIL));
  }

  private void run(
      UUID order,
      @Nullable UUID email,
      OrderActivity activity,
      Predicate<List<EmailFacts>> change,
      Consumer<List<EmailFacts>> action) {
    Map<UUID, List<AttachmentSummary>> attachments =
        activity.events().stream()
            .filter(event -> event.eventId() != null)
            .collect(toMap(OrderEvent::eventId, orders::attachments));
    Supplier<List<EmailFacts>> read =
        () -> statuses.facts(activity, queries.of(order, activity.events()), attachments);
    transaction.executeWithoutResult(
        _ -> {
          jdbc.sql(LOCK_EMAIL).param(email).query().listOfRows();
          jdbc.sql(LOCK_REQUESTS).query().singleRow();
          jdbc.sql(LOCK_DEAD_LETTERS).param(order).query().listOfRows();
          List<EmailFacts> emails = read.get();
          action.accept(change.test(emails) ? read.get() : emails);
        });
  }
}
