package id.kabar.notification.alerts;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.ledger.LedgerState;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.reconciliation.OverdueEvents;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.store.DatabaseErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Observes the conditions through the database and order-service, never through Kafka or the
 * provider. A condition that cannot be determined is omitted.
 */
@Component
class Conditions {

  /** As in the Prometheus rule OutboxNotPublishing. */
  static final Duration OUTBOX_LATE_AFTER = Duration.ofSeconds(60);

  private static final Logger log = LoggerFactory.getLogger(Conditions.class);

  private final DeadLetterQueries deadLetters;
  private final SendingState sending;
  private final Routes routes;
  private final Inbox inbox;
  private final LedgerCheckpoints ledger;
  private final OverdueEvents events;
  private final OrderServiceClient client;
  private final OrderService orders;

  Conditions(
      DeadLetterQueries deadLetters,
      SendingState sending,
      Routes routes,
      Inbox inbox,
      LedgerCheckpoints ledger,
      OverdueEvents events,
      OrderServiceClient client,
      OrderService orders) {
    this.deadLetters = deadLetters;
    this.sending = sending;
    this.routes = routes;
    this.inbox = inbox;
    this.ledger = ledger;
    this.events = events;
    this.client = client;
    this.orders = orders;
  }

  List<Observation> ofEmails() {
    SendingStatus status = sending.refresh();
    String waiting = "Waiting emails: " + inbox.backlog().emails() + ".";
    List<Observation> found = new ArrayList<>();
    found.add(
        new Observation(Alert.SENDING_SUSPENDED, status.reason() != null, cause(status) + waiting));
    found.add(
        new Observation(
            Alert.LEDGER_NOT_VERIFIED, ledger.state() == LedgerState.UNVERIFIED, waiting));
    found.add(counted(Alert.EVENTS_MISSING, "Missing events", events.missing()));
    found.add(
        counted(
            Alert.EMAILS_EXPIRED,
            "Expired in the last hour",
            deadLetters.countExpiredInLastHour()));
    try {
      found.add(
          counted(
              Alert.DEAD_LETTERS_OPEN,
              "Emails that need attention",
              deadLetters.countNeedingPerson()));
    } catch (DataAccessException e) {
      log.warn("Failed to count the emails that need attention: {}", DatabaseErrors.describe(e));
    }
    return found;
  }

  /** Not the status's own description, which quotes the provider or the operator. */
  private String cause(SendingStatus status) {
    String cause =
        switch (status.reason()) {
          case null -> "";
          case OUTAGE -> "The provider is unavailable. ";
          case REFUSED -> "The provider rejects the account. ";
          case THROTTLED -> "The provider's quota or rate limit is reached. ";
          case MANUAL -> "An operator or a restore paused it. ";
        };
    return routes.activeFallback().isPresent()
        ? cause + "Emails go through the fallback provider. "
        : cause;
  }

  List<Observation> ofOrders() {
    if (!client.isConfigured()) {
      return List.of();
    }
    List<Observation> found = new ArrayList<>(ofReports());
    found.add(
        new Observation(
            Alert.RECONCILIATION_FAILING,
            events.reconciliationFails(),
            "Emails may be delayed, and Kabar cannot detect missing events."));
    events
        .unpublishedFor(OUTBOX_LATE_AFTER)
        .ifPresent(late -> found.add(counted(Alert.OUTBOX_LATE, "Late events", late)));
    return found;
  }

  private List<Observation> ofReports() {
    try {
      return ofReports(orders.rejectedReports(null).open(), shopOutbox());
    } catch (OrderLookupFailed loggedByTheClient) {
      return List.of();
    }
  }

  private ShopOutbox shopOutbox() {
    try {
      return orders.shopOutbox();
    } catch (OrderLookupFailed failure) { // it also times out when the shop's database hangs
      return ShopOutbox.unreadable(String.valueOf(failure.getMessage()));
    }
  }

  /** A failed row is usually a rejected report too, so both are one incident. */
  private static List<Observation> ofReports(int rejected, ShopOutbox outbox) {
    String reports = "Open rejected reports: " + rejected + ".";
    boolean readable = outbox.problem() == null;
    List<Observation> found = new ArrayList<>();
    found.add(
        new Observation(
            Alert.SHOP_OUTBOX_UNREADABLE, !readable, "The number of waiting rows is unknown."));
    if (readable) {
      found.add(
          new Observation(
              Alert.SHOP_OUTBOX_LATE, outbox.late(), "Waiting rows: " + outbox.waiting() + "."));
    }
    if (outbox.failed() > 0) {
      String rows = " Failed rows of the shop's outbox: " + outbox.failed() + ".";
      found.add(new Observation(Alert.REPORTS_REJECTED, true, reports + rows));
    } else if (readable || rejected > 0) {
      found.add(new Observation(Alert.REPORTS_REJECTED, rejected > 0, reports));
    }
    return found;
  }

  private static Observation counted(Alert alert, String label, long count) {
    return new Observation(alert, count > 0, label + ": " + count + ".");
  }
}
