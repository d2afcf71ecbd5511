package id.kabar.notification.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.inbox.Backlog;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.ledger.LedgerState;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.reconciliation.OverdueEvents;
import id.kabar.notification.sending.state.ManualControl;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;

class ConditionsTest {

  private final DeadLetterQueries deadLetters = mock();
  private final SendingState sending = mock();
  private final Inbox inbox = mock();
  private final LedgerCheckpoints ledger = mock();
  private final OverdueEvents events = mock();
  private final OrderServiceClient client = mock();
  private final OrderService orders = mock();
  private final Conditions conditions =
      new Conditions(deadLetters, sending, mock(), inbox, ledger, events, client, orders);

  @BeforeEach
  void orderServiceHasNoRejectedReports() {
    when(client.isConfigured()).thenReturn(true);
    when(orders.rejectedReports(null)).thenReturn(new RejectedReports(0, List.of()));
    when(orders.shopOutbox())
        .thenReturn(
            new ShopOutbox(
                false, null, 0, null, false, 0, null, List.of(), null, false, false, null));
    when(events.unpublishedFor(Conditions.OUTBOX_LATE_AFTER)).thenReturn(OptionalLong.of(4));
  }

  @Test
  void countsEmailsAndOmitsTheProvidersText() {
    String text = "550 ani@example.com";
    when(sending.refresh())
        .thenReturn(
            new SendingStatus(
                SendingMode.SUSPENDED,
                SuspensionReason.REFUSED,
                null,
                text,
                false,
                text,
                null,
                ManualControl.AUTOMATIC,
                null,
                null,
                Duration.ZERO));
    when(inbox.backlog()).thenReturn(new Backlog(7, Duration.ZERO, Duration.ZERO));
    when(ledger.state()).thenReturn(LedgerState.UNVERIFIED);
    when(events.missing()).thenReturn(2L);
    when(deadLetters.countNeedingPerson()).thenReturn(3L);
    when(deadLetters.countExpiredInLastHour()).thenReturn(5L);

    assertThat(conditions.ofEmails())
        .containsExactlyInAnyOrder(
            holds(Alert.SENDING_SUSPENDED, "The provider rejects the account. Waiting emails: 7."),
            holds(Alert.LEDGER_NOT_VERIFIED, "Waiting emails: 7."),
            holds(Alert.EVENTS_MISSING, "Missing events: 2."),
            holds(Alert.EMAILS_EXPIRED, "Expired in the last hour: 5."),
            holds(Alert.DEAD_LETTERS_OPEN, "Emails that need attention: 3."));

    when(deadLetters.countNeedingPerson()).thenThrow(new QueryTimeoutException("too many"));
    assertThat(conditions.ofEmails()).hasSize(4);
  }

  @Test
  void countsLateEventsAndLateAndFailedRows() {
    when(orders.shopOutbox())
        .thenReturn(
            new ShopOutbox(true, null, 9, 90L, true, 2, 5L, List.of(), null, true, true, null));

    assertThat(conditions.ofOrders())
        .filteredOn(Observation::holds)
        .containsExactlyInAnyOrder(
            holds(Alert.OUTBOX_LATE, "Late events: 4."),
            holds(Alert.SHOP_OUTBOX_LATE, "Waiting rows: 9."),
            holds(
                Alert.REPORTS_REJECTED,
                "Open rejected reports: 0. Failed rows of the shop's outbox: 2."));
  }

  @Test
  void determinesNothingAboutReportsWhileOrderServiceIsUnavailable() {
    OrderLookupFailed unavailable = mock();
    when(orders.rejectedReports(null)).thenThrow(unavailable);

    assertThat(conditions.ofOrders())
        .extracting(Observation::alert)
        .containsExactlyInAnyOrder(Alert.RECONCILIATION_FAILING, Alert.OUTBOX_LATE);
  }

  @Test
  void reportsAFailingReconciliationAlthoughOrderServiceResponds() {
    when(events.reconciliationFails()).thenReturn(true);

    assertThat(conditions.ofOrders())
        .filteredOn(Observation::holds)
        .extracting(Observation::alert)
        .contains(Alert.RECONCILIATION_FAILING);
  }

  @Test
  void doesNotTakeAnUnreadableOutboxForAnEmptyOne() {
    when(orders.shopOutbox()).thenReturn(ShopOutbox.unreadable("connection refused"));

    assertThat(conditions.ofOrders())
        .contains(holds(Alert.SHOP_OUTBOX_UNREADABLE, "The number of waiting rows is unknown."))
        .extracting(Observation::alert)
        .doesNotContain(Alert.SHOP_OUTBOX_LATE, Alert.REPORTS_REJECTED);
  }

  @Test
  void reportsRejectionsDespiteAnUnreadableOutbox() {
    when(orders.rejectedReports(null)).thenReturn(new RejectedReports(5, List.of()));
    when(orders.shopOutbox()).thenReturn(ShopOutbox.unreadable("connection refused"));

    assertThat(conditions.ofOrders())
        .contains(holds(Alert.REPORTS_REJECTED, "Open rejected reports: 5."));
  }

  private static Observation holds(Alert alert, String detail) {
    return new Observation(alert, true, detail);
  }
}
