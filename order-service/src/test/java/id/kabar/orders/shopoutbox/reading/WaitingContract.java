package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.transaction.CannotCreateTransactionException;

/** Rows that wait for their order, their payment or the end of a fault. */
interface WaitingContract extends ShopOutboxSteps {

  @Test
  default void emailWaitsForItsOrderAndKeepsItsPlace() {
    insert("email", "A", ORDER_EMAIL);
    insert("shipment", "A", SHIPMENT);
    insert("email", "alone", STANDALONE_EMAIL);
    assertThat(drain()).containsExactly("waiting", "waiting", "done");

    insert("payment", "A", PAID);

    assertThat(drain()).containsOnly("done");
    assertThat(accepted()).containsExactly(3L, 4L, 1L, 2L);
    assertThat(events("A")).hasSize(3);
  }

  @Test
  default void paymentOvertakesEarlyRowsAndReleasesThemAtOnce() {
    insert("refund", "A", REFUND);
    insert("shipment", "A", SHIPMENT);
    insert("order", "A", PAID);
    drain();
    assertThat(column("status")).containsExactly("waiting", "waiting", "done");
    assertThat(column("error").get(1)).isEqualTo("Waits for row 1 of the same order.");
    shop().execute("update kabar_outbox set due_ms = due_ms + 3600000 where status = 'waiting'");

    insert("shipment", "A", SHIPMENT.replace("\"S\"", "\"T\""));
    insert(" Payment", "A", PAID);
    reader().poll(connection());

    assertThat(accepted()).containsExactly(3L, 5L, 1L, 2L, 4L);
    assertThat(events("A")).hasSize(4);
  }

  @Test
  default void earlyRowFailsAfterMaxWaitAndARetryStartsAfresh() {
    insert("refund", "A", REFUND);
    drain();
    almostExpire();
    await().until(() -> drain().equals(List.of("failed")));
    assertThat(rejectedReports("A")).isEqualTo(1);

    shop()
        .execute(
            "update kabar_outbox set payload = '%s', status = 'waiting'"
                .formatted(json("B", REFUND)));
    assertThat(drain()).containsExactly("waiting");
    assertThat(column("order_number")).containsExactly(prefix() + "B");
    assertThat(column("waited_ms")).containsExactly("0");

    insert("payment", "B", PAID);
    assertThat(drain()).containsExactly("done", "done");
  }

  @Test
  default void downtimeDoesNotUseUpTheWait() {
    insert("refund", "A", REFUND);
    drain();
    shop()
        .execute(
            "update kabar_outbox set due_ms = 1, created_at = '2020-01-01', processed_at = '2020-01-01'");

    reader(kabar()).poll(connection());

    assertThat(column("status")).containsExactly("waiting");
    assertThat(column("waited_ms")).containsExactly("0");
  }

  @Test
  default void rowThatWasPostponedBeforeTheClockWasSetBackBecomesDue() {
    insert("refund", "A", REFUND);
    drain();
    shop().execute("update kabar_outbox set due_ms = due_ms + 3600000");
    api().post("/payments", json("A", PAID));

    Pruner.prune(connection(), Duration.ofDays(1), expiredAddresses());

    assertThat(drain()).containsExactly("done");
  }

  @Test
  default void newRowGoesBeforeThousandsOfEarlyRows() {
    insertMany(2000, "refund", "A", REFUND);
    shop().execute("update kabar_outbox set due_ms = 1, order_number = '" + prefix() + "A'");
    insert("payment", "B", PAID);

    reader().poll(connection());

    assertThat(accepted()).containsExactly(2001L);
  }

  @Test
  default void unexpectedFaultHoldsBackOnlyItsOrderUntilMaxWait(CapturedOutput log) {
    insert("order", "A", PAID);
    insert("payment", "A", PAID);
    insert("payment", "B", PAID);
    intercept(
        id -> {
          if (id == 1) {
            throw new IllegalStateException("quotes ani@example.com");
          }
          return null;
        });

    assertThat(drain()).containsExactly("waiting", "waiting", "done");
    almostExpire();
    await().until(() -> drain().equals(List.of("failed", "done", "done")));
    assertThat(log)
        .contains("Row 1 of the shop's outbox failed unexpectedly")
        .doesNotContain("ani@example.com");
  }

  @Test
  default void nothingFailsWhileKabarsDatabaseIsUnavailable() {
    insert("payment", "A", PAID);
    insert("payment", "B", "{");
    intercept(
        _ -> {
          throw new CannotCreateTransactionException("down", new SQLException("refused", "08001"));
        });
    reader().poll(connection());
    shop().execute("update kabar_outbox set due_ms = 1, waited_ms = " + MAX_WAIT.toMillis());

    reader().poll(connection());
    assertThat(column("status")).containsOnly("waiting");

    intercept(_ -> null);
    shop().execute("update kabar_outbox set due_ms = 1");
    assertThat(drain()).containsExactly("done", "failed");
  }

  @ParameterizedTest
  @CsvSource({
    "row, , OrderPaid",
    "request, , OrderPaid",
    "row, 2026-01-01, OrderPaid PaidOrderCancelled",
    "request, 2026-01-01, OrderPaid PaidOrderCancelled"
  })
  default void cancellationThatThePaymentOvertookAppliesOnlyIfItIsDatedAfterIt(
      String entrance, @Nullable String paidOn, String events) {
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    drain();
    String payment =
        paidOn == null ? PAID : PAID.replace("}", ", \"paidAt\": \"" + paidOn + "T00:00:00Z\"}");
    if (entrance.equals("row")) {
      insert("payment", "A", payment);
    } else {
      api().post("/payments", json("A", payment));
      almostExpire();
    }

    assertThat(drain()).containsOnly("done");
    assertThat(eventTypes("A")).containsExactly(events.split(" "));
    assertThat(String.valueOf(column("warnings").getFirst()).contains("cancelledAt"))
        .isEqualTo(paidOn == null);
  }

  @Test
  default void cancellationAfterItsPaymentAppliesWhateverTheirTimes() {
    insert("payment", "A", PAID);
    insert("cancellation", "A", "{\"orderNumber\": \"#\"}");
    shop().execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");

    assertThat(drain()).containsOnly("done");
    assertThat(eventTypes("A")).containsExactly("OrderPaid", "PaidOrderCancelled");
  }

  private List<String> eventTypes(String order) {
    return api()
        .sql()
        .queryForList(
            "select event_type from outbox_event where payload ->> 'orderNumber' = ? order by position",
            String.class,
            prefix() + order);
  }
}
