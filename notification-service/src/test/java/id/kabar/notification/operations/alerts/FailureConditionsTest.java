package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.orderservice.RejectedReports.WrongRecipients;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.recovery.deliveryreports.MailboxReports;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureConditionsTest {

  private final FailureMetrics failures = mock();
  private final DeadLetterQueries deadLetters = mock();
  private final OrderService orders = mock();
  private final MailboxReports bounces = mock();
  private final FailureConditions conditions =
      new FailureConditions(failures, deadLetters, orders, bounces);

  @Test
  void unreadableMailboxNamesItsCause() {
    when(bounces.wasPolled()).thenReturn(true);
    when(bounces.problem()).thenReturn(Optional.of("The server rejected the login."));

    assertThat(conditions.ofEmails())
        .contains(
            new Observation(Alert.BOUNCES_UNREADABLE, true, "The server rejected the login."));
  }

  @Test
  void countsWhatNeedsAnOperatorUnlessThatCountHasFailed() {
    when(deadLetters.countExpiredInLastHour()).thenReturn(5L);
    var expired = new Observation(Alert.EMAILS_EXPIRED, true, "Expired in the last hour: 5.");
    assertThat(conditions.ofEmails()).containsExactly(expired);

    givenSample(3, new WrongAddresses(7, 0, 0, Instant.EPOCH));

    assertThat(conditions.ofEmails())
        .containsExactly(
            expired,
            new Observation(Alert.DEAD_LETTERS_OPEN, true, "Emails that need an operator: 3."));
  }

  /** Without a number of failed rows, the table is unreadable. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # reports, failed rows, wrong recipients, holds, detail
          0, 0, 0, false, Open rejected reports: 0.
          0, 2, 0, true,  Open rejected reports: 0. Failed rows of the shop's outbox: 2.
          2, 2, 2, false, Open rejected reports: 0.
          3, 3, 2, true,  Open rejected reports: 1. Failed rows of the shop's outbox: 1.
          5,  , 0, true,  Open rejected reports: 5.
          0,  , 0,      ,
          """)
  void rejectedReportsAndFailedRowsAreOneIncidentExceptForWrongRecipients(
      int reports, Long rows, int wrong, Boolean holds, String detail) {
    when(orders.shopOutbox())
        .thenReturn(
            rows == null
                ? ShopOutbox.unreadable("connection refused")
                : new ShopOutbox(
                    true, null, 0, null, false, rows, 5L, List.of(), null, true, true, null,
                    List.of(), null, null, null));

    assertThat(
            conditions.ofReports(
                new RejectedReports(
                    reports, List.of(), false, new WrongRecipients(wrong, wrong, 0, null))))
        .isEqualTo(
            Optional.ofNullable(holds)
                .map(it -> new Observation(Alert.REPORTS_REJECTED, it, detail)));
  }

  @Test
  void determinesNothingAboutReportsWhileOrderServiceIsUnavailable() {
    when(orders.rejectedReports(null)).thenThrow(new OrderLookupFailed("HTTP 404", false));

    assertThat(conditions.rejectedReports()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # bounced after sending, rejected by Kabar, sent, incident
           9,  0,   9, false
          10,  0,  99, true
          10,  0, 100, false
           5,  5,  94, true
           5,  5,  95, false
           0, 10,   0, true
          """)
  void tenWrongAddressesInAnHourAreAnIncidentAboveTenPercent(
      int bounced, int rejected, long sent, boolean incident) {
    givenSample(0, new WrongAddresses(0, bounced, 0, Instant.EPOCH));
    when(failures.countSentInLastHour(anyLong()))
        .thenAnswer(call -> Math.min(sent, call.<Long>getArgument(0)));

    var wrong = conditions.wrongAddresses(new WrongRecipients(rejected, 0, rejected, null));

    assertThat(conditions.ofRate(wrong.orElseThrow()).holds()).isEqualTo(incident);
  }

  private void givenSample(long needingOperator, WrongAddresses wrong) {
    when(failures.latest())
        .thenReturn(Optional.of(new FailureMetrics.Sample(needingOperator, 0, wrong)));
  }
}
