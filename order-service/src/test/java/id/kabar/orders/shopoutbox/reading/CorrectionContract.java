package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.report.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;

/** Which address an order's emails get, whenever its corrections arrive. */
interface CorrectionContract extends ShopOutboxSteps {

  @Test
  default void correctionBeyondTheBatchPrecedesTheEmailsAlsoIfItIsLockedAndTheReaderCrashes()
      throws SQLException {
    insert("payment", "A", PAID);
    insert("shipment", "A", SHIPMENT);
    insertMany(3 * Claim.BATCH_SIZE, "payment", "other", PAID);
    insert(" Correction", "A", correctionTo("budi"));
    Connection otherReader = transaction();
    try (Statement lock = otherReader.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 603 for update");
    }
    Function<Long, @Nullable Outcome> skipOthers =
        id -> id > 2 && id < 603 ? new Outcome.Accepted(List.of()) : null;
    intercept(
        id -> {
          if (id == 1) {
            terminateKabarSessions();
          }
          return skipOthers.apply(id);
        });

    assertThatThrownBy(() -> reader().poll(connection())).isInstanceOf(DataAccessException.class);
    assertThat(recipients("A")).containsOnly("budi");

    otherReader.rollback();
    intercept(skipOthers);
    use(closing(new ShopConnection(settings(kabar()))));
    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
    assertThat(orderView("A", "events").get("corrections")).hasSize(1);
  }

  @Test
  default void correctionsKeepTheirOrderAndTheEventIdOfTheReportedAddress() {
    insert("correction", "A", correctionTo("budi"));
    drain();
    insert("payment", "A", PAID);
    insert("order", "B", PAID.replace("}", ", \"payLater\": true}"));
    insert("correction", "B", correctionTo("budi"));
    insert("email", "B", ORDER_EMAIL);
    insert("correction", "B", correctionTo("ani"));

    assertThat(drain()).containsOnly("done");

    assertThat(recipients("A")).containsExactly("budi");
    assertThat(recipients("B")).containsExactly("ani", "ani");
    assertThat(orderView("B", "events").get("corrections")).hasSize(2);
    UUID namespace =
        requireNonNull(api().sql().queryForObject("select id from event_id_namespace", UUID.class));
    assertThat(events("A").getFirst())
        .contains(
            EventIds.named(namespace, "payment", prefix() + "A", "ani@example.com", "100", "IDR")
                .toString());
  }

  @Test
  default void correctionOfAnotherCustomerWithTheSameNumberIsNotAppliedAhead() {
    insert("order", "A", PAID);
    insert("payment", "A", PAID.replace("ani", "citra"));
    insert("correction", "A", correctionTo("dewi"));

    assertThat(drain()).containsExactly("done", "failed", "failed");
    assertThat(orderView("A", "customer").get("customerEmail").asString()).startsWith("ani@");
  }

  @ParameterizedTest
  @CsvSource({"true, done", "false, failed"})
  default void correctionToTheAddressOfAnEditEndsTheDispute(boolean together, String edit) {
    String moved = PAID.replace("ani", "budi").replace("}", ", \"revision\": 2}");
    insertDone("order", "A", PAID);
    insert("order", "A", moved);
    if (!together) {
      drain();
    }
    insert("correction", "A", correctionTo("budi"));
    insert("payment", "A", moved);
    insert("shipment", "A", SHIPMENT);

    assertThat(drain()).containsExactly("done", edit, "done", "done", "done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
  }

  @ParameterizedTest
  @CsvSource({"budi, done, budi", "ani, failed, "})
  default void correctionAppliesToALateOrderOnlyIfThatNamesItsAddress(
      String named, String status, @Nullable String recipient) {
    insert("correction", "A", correctionTo("budi"));
    expire();
    insert("payment", "A", PAID.replace("ani", named));
    drain();
    reader().housekeeping().keepCorrectionsRejected(connection());

    assertThat(drain()).containsExactly(status, status);
    assertThat(recipients("A")).isEqualTo(Stream.ofNullable(recipient).toList());
    assertThat(rejectedReports("A")).isEqualTo(recipient == null ? 2 : 0);
  }

  @Test
  default void newestWaitingCorrectionAppliesToAnOrderThatArrivesOverHttp() {
    insert("shipment", "A", SHIPMENT);
    insert("correction", "A", correctionTo("budi"));
    insert("correction", "A", correctionTo("citra").replace("}", ", \"reason\": \"Moved\"}"));
    drain();

    api().post("/payments", json("A", PAID));

    assertThat(recipients("A")).containsExactly("citra");
    assertThat(orderView("A", "events").findValuesAsString("reason")).containsExactly("Moved");
    almostExpire();
    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("citra", "citra");
  }

  @Test
  default void waitingCorrectionIsListedFromWhenItIsAppliedAlthoughItKeepsItsTime() {
    insert("correction", "A", correctionTo("ani"));
    shop().execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");
    drain();
    String cursor = api().get("/corrected-orders").text("nextCursor");

    String order = api().post("/payments", json("A", PAID)).text("id");

    assertThat(api().get("/corrected-orders?cursor=" + cursor).json().get("orderIds").toString())
        .contains(order);
  }

  @Test
  default void correctionOfAnotherCustomerIsNotKeptForAnUnknownOrder() {
    insert("shipment", "A", SHIPMENT);
    insert("order", "A", PAID);
    insert("payment", "A", PAID.replace("ani", "citra"));
    insert("correction", "A", correctionTo("dewi"));

    assertThat(drain()).containsExactly("failed", "done", "failed", "failed");
    assertThat(orderView("A", "customer").get("customerEmail").asString()).startsWith("ani@");
  }

  @Test
  default void correctionOfAnUnknownOrderIsErasedWithItsAddress() {
    insert("correction", "A", correctionTo(prefix() + "x"));
    drain();
    assertThat(api().database().columnsWith(prefix() + "x@")).isNotEmpty();

    api().post("/erasures", json("x", "{\"address\": \"#@example.com\"}"), Shop.operator());

    assertThat(api().database().columnsWith(prefix() + "x@")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"row, budi, citra", "request, budi, citra", "row, dewi, dewi", "request, dewi, dewi"})
  default void retriedCorrectionLosesToANewerOneUnlessItsAddressWasEdited(
      String newer, String retried, String recipient) {
    insertDone("payment", "A", PAID);
    insert("correction", "A", correctionTo("budi").replace("}", ", \"unknown\": 1}"));
    drain();
    shop().execute("update kabar_outbox set created_at = '2036-01-01 00:00:00' where id = 2");
    reader().housekeeping().keepCorrectionsRejected(connection());
    if (newer.equals("row")) {
      insertDone("correction", "A", correctionTo("citra"));
    } else {
      api().post("/corrections", json("A", correctionTo("citra")));
    }

    outbox().retry(2, json("A", correctionTo(retried)));
    insert("shipment", "A", SHIPMENT);

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", recipient);
    assertThat(String.valueOf(column("warnings").get(1)).contains("newer correction"))
        .isEqualTo(!retried.equals(recipient));
  }

  @Test
  default void editedCorrectionWinsOverOneThatHasWaitedForTheOrder() {
    insert("payment", "A", PAID.replace("100", "-1"));
    insert("correction", "A", correctionTo("budi").replace("}", ", \"unknown\": 1}"));
    insert("correction", "A", correctionTo("citra"));
    assertThat(drain()).containsExactly("failed", "failed", "waiting");
    api()
        .sql()
        .update(
            "update latest_correction set applies_until = now() where order_number = ?",
            prefix() + "A");

    outbox().retry(1, json("A", PAID));
    outbox().retry(2, json("A", correctionTo("dewi")));

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("dewi");
  }

  @Test
  default void retryOfAllRowsWaitsForTheLastFailedCorrectionAlsoAfterARestore() {
    insert("payment", "é", PAID.replace("100", "-1"));
    insert("correction", "é", correctionTo("citra"));
    insert("correction", "é", correctionTo("budi"));
    insert("shipment", "é", SHIPMENT);
    expire();
    loseRejectedReports("é");
    shop()
        .execute("update kabar_outbox set payload = '%s' where id = 1".formatted(json("é", PAID)));

    outbox().retry(2, null);
    outbox().retryAll();

    assertThat(drain()).containsExactly("failed", "waiting", "failed", "waiting");
    assertThat(column("error").getFirst()).contains("in doubt", "--retry 3");
    assertThat(rejectedReports("é")).isOne();
    assertThat(events("é")).isEmpty();

    outbox().retry(3, null);
    outbox().retryAll();

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("é")).containsExactly("budi", "budi");
    assertThat(rejectedReports("é")).isZero();
  }

  @ParameterizedTest
  @CsvSource({"dismissal, ani", "row, budi", "request, budi", "request, ani"})
  default void invalidCorrectionWithholdsNewEmailsUntilItIsResolved(String by, String recipient) {
    api().post("/payments", json("A", PAID));
    insert("shipment", "A", SHIPMENT);
    insert("correction", "A", correctionTo("@"));
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("failed", "failed", "done");
    loseRejectedReports("A");
    reader().housekeeping().keepCorrectionsRejected(connection());
    assertThat(correctionFailed("A")).isTrue();
    assertThat(api().get("/corrected-orders").json().get("failedCorrections").toString())
        .contains(prefix() + "A");

    switch (by) {
      case "dismissal" -> outbox().dismiss(2);
      case "row" -> insert("correction", "A", correctionTo(recipient));
      default -> api().post("/corrections", json("A", correctionTo(recipient)));
    }
    outbox().retryAll();

    assertThat(drain().getFirst()).isEqualTo("done");
    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", recipient);
    reader().housekeeping().keepCorrectionsRejected(connection());
    assertThat(correctionFailed("A")).isFalse();
  }

  /** Version 0.4.0 writes only these tables. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into applied_correction select id, '2@0' from orders where order_number = ?",
        "insert into address_confirmation select id, now(), now(), '{}' from orders where order_number = ?"
      })
  default void correctionOfAnOlderVersionOutranksAFailedRow(String correction) {
    api().post("/payments", json("A", PAID));
    insert("correction", "A", correctionTo("@"));
    shop().execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");
    drain();
    assertThat(correctionFailed("A")).isTrue();

    api().sql().update(correction.replace("@0", "@" + System.currentTimeMillis()), prefix() + "A");

    assertThat(correctionFailed("A")).isFalse();
  }

  private void expire() {
    drain();
    almostExpire();
    await().until(() -> !drain().contains("waiting"));
  }

  private boolean correctionFailed(String order) {
    return orderView(order, "customer").at("/addressState/correctionFailed").booleanValue();
  }

  private void loseRejectedReports(String order) {
    api().sql().update("delete from rejected_report where order_number = ?", prefix() + order);
  }
}
