package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.email.GivenMessages;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import id.kabar.orders.values.customer.EmailAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.dao.DataAccessException;

/** An erasure removes a person's data from rows of every status. */
interface ErasureContract extends ShopOutboxSteps {

  @Test
  default void erasureBlanksThePersonsRowsOfEveryStatus() {
    String paid = PAID.replace("ani", prefix() + "x");
    String large = paid.replace("{", "{\"data\": {\"a\": \"" + "a".repeat(20_000) + "\"}, ");
    insertDone("payment", "A", paid);
    insertDone("refund", "A", REFUND);
    insertDone("email", "E", STANDALONE_EMAIL.replace("stock", prefix() + "X"));
    insert("payment", "B", paid.replace("}", ",,"));
    drain();
    insert("refund", "C", REFUND);
    insert("payment", "C", large.replace("@", "\\u0040"));
    insert("payment", "D", PAID.replace("ani", "other." + prefix() + "x"));

    assertThat(erase(kabar(), false)).isEqualTo(new RowErasures.Result(6, null));

    assertThat(column("payload").subList(0, 6)).containsOnlyNulls();
    assertThat(drain()).containsOnly("done");
    assertThat(rejectedReports("B")).isZero();
    assertThat(events("C")).isEmpty();
    assertThat(events("D")).hasSize(1);
  }

  @Test
  default void erasureAlsoBlanksLaterRowsOfTheOrder() {
    insertDone("payment", "A", PAID.replace("ani", prefix() + "x"));
    erase(kabar(), false);

    insertDone("refund", "A", REFUND);
    insertDone("email", "A", ORDER_EMAIL);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("error")).containsOnly("erased");
    assertThat(column("warnings").subList(1, 3)).allMatch(it -> it.contains("was erased"));
  }

  @Test
  default void laterRowOfAnErasedOrderFailsWithoutItsPayloadUnlessTheNumberIsInDoubt() {
    String paid = PAID.replace("ani", prefix() + "x");
    insertDone("order", "A", paid);
    insertDone("cancellation", "A", "{\"orderNumber\": \"#\"}");
    erase(kabar(), false);

    insert("payment", "A", paid);
    insert("correction", "A", correctionTo(prefix() + "y"));
    assertThat(drain()).containsExactly("done", "done", "failed", "failed");

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("error").subList(2, 4)).allMatch(it -> it.endsWith("Dismiss the row."));
    assertThat(column("waited_ms").subList(2, 4)).containsOnly("0");
    String digests = "select address_digests::text from rejected_report where order_number = ?";
    assertThat(api().sql().queryForList(digests, String.class, prefix() + "A"))
        .containsExactly(null, null);

    String ofAnotherCustomer = PAID.replace("100", "250");
    insert("payment", "A", ofAnotherCustomer);
    insert("correction", "A", correctionTo("budi"));
    drain();

    assertThat(column("payload").subList(4, 6))
        .containsExactly(json("A", ofAnotherCustomer), json("A", correctionTo("budi")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "row", "invalid row", "request"})
  default void erasureBlanksItsOrdersFailedEmailToAnotherPersonUnlessTheNumberIsDisputed(
      String dispute) {
    String notice =
        ORDER_EMAIL.replaceFirst("\\{", "{\"to\": \"friend@example.com\", \"attachments\": 1, ");
    insertDone("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("email", "A", notice);
    switch (dispute) {
      case "row" -> insert("payment", "A", PAID);
      case "invalid row" -> insert("payment", "A", PAID.replace("100", "-1"));
      case "request" -> api().post("/payments", json("A", PAID));
      default -> {}
    }
    drain();

    erase(kabar(), false);

    assertThat(column("status").get(1)).isEqualTo("failed");
    assertThat(column("payload").get(1) == null).as("blanked").isEqualTo(dispute.equals("none"));
  }

  @Test
  default void erasureLeavesAnotherPersonsFailedRowWithTheSameNumber() {
    insertDone("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("payment", "A", PAID);
    drain();

    erase(kabar(), false);

    assertThat(column("payload")).containsExactly(null, json("A", PAID));
    assertThat(rejectedReports("A")).isOne();
  }

  @Test
  default void erasureFailsAnotherCustomersReportOfAnUnknownOrder() {
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("payment", "A", PAID);

    erase(kabar(), false);

    assertThat(column("status")).containsExactly("done", "failed");
    assertThat(column("payload")).containsOnlyNulls();
    outbox().retry(2, json("A", PAID));
    drain();
    assertThat(recipients("A")).containsExactly("ani");
  }

  @Test
  default void erasureCoversAFailedFirstReportThatWasCorrectedButNoLaterOne() {
    insert("payment", "A", PAID.replace("ani", "typo").replace("100", "-1"));
    insert("order", "A", PAID.replace("ani", "budi"));
    String ofAnotherPerson = PAID.replace("100", "-1");
    insert("payment", "A", ofAnotherPerson);
    drain();
    insert("correction", "A", correctionTo(prefix() + "x"));
    drain();

    erase(kabar(), false);

    assertThat(column("payload")).containsExactly(null, null, json("A", ofAnotherPerson), null);
    assertThat(column("status")).containsExactly("failed", "done", "failed", "done");
  }

  @Test
  default void erasureCoversAFailedFirstReportWhoseCorrectionToTheAddressHasFailed() {
    insert("payment", "A", PAID.replace("ani", "typo").replace("100", "-1"));
    insert("order", "A", PAID.replace("ani", prefix() + "x"));
    drain();
    insert("correction", "A", correctionTo(prefix() + "x").replace("}", ", \"unknown\": 1}"));
    drain();
    assertThat(column("status")).containsExactly("failed", "done", "failed");

    erase(kabar(), false);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("status")).containsExactly("failed", "done", "done");
  }

  @Test
  default void erasureDoesNotTakeAnotherPersonsRowForTheFirstIfACorrectionHasFailed() {
    insert("order", "A", PAID.replace("ani", prefix() + "x"));
    String ofAnotherPerson = PAID.replace("100", "-1");
    insert("payment", "A", ofAnotherPerson);
    drain();
    insert("correction", "A", correctionTo(prefix() + "x").replace("}", ", \"unknown\": 1}"));
    drain();
    assertThat(column("status")).containsExactly("done", "failed", "failed");

    erase(kabar(), false);

    assertThat(column("payload")).containsExactly(null, json("A", ofAnotherPerson), null);
  }

  @Test
  default void erasureDoesNotRedirectACorrectionBackToTheAddress() {
    String correction = "{\"orderNumber\": \"#\", \"customerEmail\": \"ani@example.com\"}";
    insertDone("payment", "A", PAID.replace("ani", prefix() + "x"));
    insertDone("correction", "A", correction);
    insert("correction", "A", correction.replace("ani", prefix() + "x"));

    erase(kabar(), true);

    assertThat(column("status")).containsExactly("done", "done", "failed");
  }

  @Test
  default void erasureOfAFormerAddressIsRejectedWhileItsCorrectionIsFailed() {
    insertDone("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("correction", "A", "{\"orderNumber\": \"#\"}");
    drain();
    String request = json("x", "{\"address\": \"#@example.com\", \"formerOnly\": true}");
    String undecided = json("x", "{\"address\": \"#@example.com\"}");

    for (Shop.Response rejected :
        List.of(
            api().post("/erasures", request, Shop.operator()),
            api().post("/erasures/preview", request, Shop.operator()),
            api().post("/erasures", undecided, Shop.operator()))) {
      assertThat(rejected.type()).isEqualTo("address-in-doubt");
      assertThat(rejected.text("detail")).contains(prefix() + "A", "formerOnly: false");
    }
    Shop.Response preview = api().post("/erasures/preview", undecided, Shop.operator());
    assertThat(preview.text("former/0/orderNumber")).isEqualTo(prefix() + "A");
  }

  @Test
  default void erasureOfAFormerAddressLeavesTheOrdersRowsUsable() {
    String paid = PAID.replace("ani", prefix() + "x");
    String correction = "{\"orderNumber\": \"#\", \"customerEmail\": \"right@example.com\"}";
    insertDone("payment", "A", paid);
    insertDone("correction", "A", correction);
    insert(
        "refund",
        "A",
        REFUND.replace("}", ", \"customerEmail\": \"" + prefix() + "x@example.com\"}"));
    insert("payment", "B", paid);
    insert("correction", "B", correction);

    erase(kabar(), true);

    assertThat(column("payload")).allMatch(it -> it.contains("right@") && !it.contains("x@"));
    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).hasSize(2);
    assertThat(events("B")).singleElement().asString().contains("right@");

    String refund = REFUND.replace("}", ", \"customerEmail\": \"%s@example.com\"}");
    insert("refund", "B", refund.formatted("stranger"));
    insert("refund", "B", refund.formatted(prefix() + "x"));
    assertThat(drain()).endsWith("failed", "done");
    assertThat(recipients("B")).containsExactly("right", "right");
  }

  @Test
  default void erasureFailsAWaitingCorrectionToTheAddress() {
    insertDone("payment", "A", PAID);
    insert(
        "correction",
        "A",
        "{\"orderNumber\": \"#\", \"customerEmail\": \"" + prefix() + "x@example.com\"}");

    erase(kabar(), false);

    assertThat(column("status")).containsExactly("done", "failed");
    assertThat(column("payload")).containsExactly(json("A", PAID), null);
  }

  @Test
  default void erasureThatCannotReachTheShopPrecedesTheNextPollAndSparesLaterOrders() {
    String paid = PAID.replace("ani", prefix() + "x");
    insert("payment", "A", paid);

    assertThat(erase(kabar().as("nobody"), false).pending()).isNotNull();
    assertThat(api().database().columnsWith(prefix() + "x")).isEmpty();
    insert("payment", "B", paid);
    shop()
        .execute(
            "update kabar_outbox set created_at = created_at + interval '1' minute where id = 2");
    reader().start();

    await().until(() -> column("status"), List.of("done", "done")::equals);
    assertThat(events("A")).isEmpty();
    assertThat(events("B")).hasSize(1);
    await().until(this::erasuresAreFinished);
  }

  @Test
  default void readerWaitsForTheErasureOfUnfinishedRowsOnly() {
    String paid = PAID.replace("ani", prefix() + "x");
    insertDone("payment", "A", paid);
    insert("payment", "B", paid);
    insert("payment", "C", PAID);
    erase(kabar().as("nobody"), false);
    var doneRowMayBeErased = new CompletableFuture<Boolean>();
    closing(() -> doneRowMayBeErased.complete(true));
    beforeEachDismissal(
        id -> {
          if (id == 1) {
            doneRowMayBeErased.join();
          }
        });

    reader().start();

    await().until(() -> column("status"), List.of("done", "done", "done")::equals);
    assertThat(accepted()).containsExactly(1L, 3L);
    assertThat(column("payload")).containsExactly(json("A", paid), null, json("C", PAID));
    doneRowMayBeErased.complete(true);
    await().until(this::erasuresAreFinished);
    assertThat(column("payload")).containsExactly(null, null, json("C", PAID));
  }

  @Test
  default void recoveryWaitsForTheErasureOfDoneRows() {
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("payment", "B", PAID);
    drainOnAServerThatIsLost();
    erase(kabar().as("nobody"), false);

    drain();

    assertThat(accepted()).containsExactly(2L);
    assertThat(erasuresAreFinished()).isTrue();
  }

  @Test
  default void erasureOfAFormerAddressKeepsAWaitingRowWhoseOrderIsLost() {
    String former = "\"customerEmail\": \"" + prefix() + "x@example.com\"";
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    insert("refund", "A", REFUND.replace("}", ", " + former + "}"));

    erase(kabar(), true);

    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("budi", "budi");
  }

  @Test
  default void onePassServesAllWaitingErasures() {
    for (int i = 0; i < 12; i++) {
      insert("email", "E" + i, STANDALONE_EMAIL.replace("stock", prefix() + i));
      erasures(kabar().as("nobody")).erase(new EmailAddress(prefix() + i + "@example.com"), false);
    }
    ShopConnection counted = Mockito.spy(connection());

    erasures(kabar()).finish(counted);

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(erasuresAreFinished()).isTrue();
    Mockito.verify(counted).sql(ShopOutboxSql.READ + " order by id");
  }

  @Test
  default void erasuresThatShareAnOrderAreAllCompleted() {
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("correction", "A", correctionTo(prefix() + "y"));
    insert("payment", "B", PAID.replace("ani", prefix() + "y"));
    for (String name : List.of("x", "y")) {
      erasures(kabar().as("nobody"))
          .erase(new EmailAddress(prefix() + name + "@example.com"), false);
    }

    erasures(kabar()).finish(connection());

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(erasuresAreFinished()).isTrue();
  }

  @Test
  default void erasureOfAFormerAddressDoesNotWriteBackAnotherErasedAddress() {
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    insert("correction", "A", correctionTo(prefix() + "y"));
    drainOnAServerThatIsLost();
    erasures(kabar().as("nobody")).erase(new EmailAddress(prefix() + "x@example.com"), true);
    erasures(kabar().as("nobody")).erase(new EmailAddress(prefix() + "y@example.com"), false);

    erasures(kabar()).finish(connection());

    assertThat(column("payload")).containsOnlyNulls();
    assertThat(drain()).containsOnly("done");
  }

  @Test
  default void recoveryWaitsForAnErasureThatHasFailed() throws SQLException {
    insert("payment", "A", PAID.replace("ani", prefix() + "x"));
    drainOnAServerThatIsLost();
    erasures(kabar().as("nobody")).erase(new EmailAddress(prefix() + "x@example.com"), false);

    try (Connection own = shop().connect();
        Statement lock = own.createStatement()) {
      own.setAutoCommit(false);
      lock.execute("select id from kabar_outbox for update");
      assertThatThrownBy(() -> erasures(kabar()).finish(connection()))
          .isInstanceOf(DataAccessException.class);
      own.rollback();
    }

    assertThat(drain()).containsOnly("done");
    assertThat(events("A")).isEmpty();
  }

  @Test
  default void erasureFindsTheCustomerOfAMessageToStaffAlsoAfterTooManyFiles() {
    String about = ", \"customerEmail\": \"" + prefix() + "x@example.com\"}";
    String quote = ", \"message\": {\"text\": \"" + prefix() + "x@example.com\"}}";
    String files = ", " + GivenAttachments.field(reports().maxPayloadBytes() * 4 / 5);
    insert("email", "A", STANDALONE_EMAIL.replace("}", about));
    insert("email", "B", STANDALONE_EMAIL.replace("}", files + about));
    insert("email", "C", STANDALONE_EMAIL.replace("}", quote));
    String copy = ", " + GivenMessages.mime("To: " + prefix() + "x@example.com") + "}";
    insert("email", "D", STANDALONE_EMAIL.replace("}", copy));

    erase(kabar(), false);

    await().until(this::erasuresAreFinished);
    assertThat(column("left(payload, 1)")).containsExactly(null, null, "{", null);
  }

  private boolean erasuresAreFinished() {
    return api().sql().queryForList("select id from shop_erasure").isEmpty();
  }
}
