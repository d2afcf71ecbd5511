package id.kabar.orders.order.correction;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** A reader with a cursor receives every committed change, whatever its time. */
@WholeService
@Tag("slow")
@Tag("sql")
class AddressChangesIT {

  private static final String BEGINNING = new UUID(0, 0).toString();
  private static final String ERASE_LONG_AGO =
      "insert into erased_order values ('%s', '{}', '2001-01-01Z')";

  @Autowired Shop shop;

  private final String number = "INV/" + UUID.randomUUID();
  private final String erased = UUID.randomUUID().toString();
  private String order;
  private String cursor;

  @BeforeEach
  void payAndReadTheList() {
    order = pay(number).text("id");
    shop.sql().execute(ERASE_LONG_AGO.formatted(UUID.randomUUID()));
    cursor = after(BEGINNING).text("nextCursor");
  }

  @AfterEach
  void dismissRejectedCorrection() {
    shop.sql().update("delete from rejected_report where order_number = ?", number);
  }

  @Test
  void listsEachKindOfChangeOnceInTheOrderOfTheCommits() {
    rejectCorrectionRow();
    shop.sql().execute(ERASE_LONG_AGO.formatted(erased));
    correct("right@example.com");

    Response first = after(cursor + "&limit=1");
    Response second = after(first.text("nextCursor") + "&limit=1");
    Response last = after(second.text("nextCursor") + "&limit=1");
    Response idle = after(last.text("nextCursor"));

    assertThat(List.of(first, second, last, idle))
        .map(page -> page.text("more"))
        .containsExactly("true", "true", "false", "false");
    assertThat(listed(second, "erasedOrderIds")).containsExactly(erased);
    assertThat(listed(last, "orderIds")).containsExactly(order);
    assertThat(listed(last, "eventIds")).hasSize(1);
    assertThat(last.json().get("addresses")).hasSize(1);
    assertThat(listed(idle, "orderIds")).isEmpty();
    assertThat(idle.text("nextCursor")).isEqualTo(last.text("nextCursor"));
  }

  @Test
  void startsAtTheBeginningWithoutACursor() {
    Response all = shop.get("/corrected-orders");

    assertThat(listed(all, "erasedOrderIds"))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(listed(after(BEGINNING), "erasedOrderIds"));
    assertThat(all.text("nextCursor")).isEqualTo(cursor);
  }

  @Test
  void rejectsAnEmptyPage() {
    assertThat(shop.get("/corrected-orders?limit=0").fieldsAtFault()).containsExactly("limit");
  }

  @Test
  void listsARejectedCorrectionOnceHoweverOftenItIsRepeated() {
    rejectCorrectionRow();
    Response first = after(cursor);
    rejectCorrectionRow();

    assertThat(listed(first, "failedCorrections")).containsExactly(number);
    assertThat(after(cursor).text("nextCursor")).isEqualTo(first.text("nextCursor"));
  }

  @Test
  void startsAtTheBeginningIfARestoreHasLostTheCursor() {
    Response lost = after(UUID.randomUUID().toString());

    assertThat(lost.text("unknownCursor")).isEqualTo("true");
    assertThat(lost.text("nextCursor")).isEqualTo(cursor);
    assertThat(lost.json().get("erasedOrderIds"))
        .isEqualTo(after(BEGINNING).json().get("erasedOrderIds"));
    assertThat(List.of(after(BEGINNING), after(cursor)))
        .map(page -> page.text("unknownCursor"))
        .containsOnly("false");
  }

  @Test
  void commitThatHangsDelaysLaterChangesButNeitherPaymentsNorTheList() throws SQLException {
    CompletableFuture<Void> correction;
    try (Connection hanging = transaction()) {
      execute(hanging, ERASE_LONG_AGO.formatted(erased));
      execute(hanging, "set constraints all immediate"); // what precedes the wait for a standby

      correction = runAsync(() -> correct("right@example.com"));
      shop.awaitLockWait("COMMIT");

      assertThat(pay(number + "/2").status()).isEqualTo(201);
      assertThat(after(cursor).text("nextCursor")).isEqualTo(cursor);
      hanging.commit();
    }
    correction.join();

    Response first = after(cursor + "&limit=1");
    assertThat(listed(first, "erasedOrderIds")).containsExactly(erased);
    assertThat(listed(after(first.text("nextCursor")), "orderIds")).containsExactly(order);
  }

  @Test
  void commitWaitsForTheLogNoLongerThanAStatementMayRun() throws SQLException {
    try (Connection waiting = transaction();
        Connection hanging = transaction()) {
      execute(hanging, ERASE_LONG_AGO.formatted(erased));
      execute(hanging, "set constraints all immediate");
      execute(waiting, ERASE_LONG_AGO.formatted(order));
      execute(waiting, "set local statement_timeout = '500ms'");
      waiting.setNetworkTimeout(Runnable::run, 20_000); // ends the test if the commit does not end

      assertThatThrownBy(waiting::commit).hasFieldOrPropertyWithValue("SQLState", "55P03");
    }
  }

  @Test
  void commitWaitsForNoOtherLockWhileItHoldsTheLog() throws SQLException {
    CompletableFuture<Void> erasure;
    try (Connection other = transaction()) {
      execute(other, ERASE_LONG_AGO.formatted(order));
      erasure =
          runAsync(
              () ->
                  shop.sql() // its commit lists the order too, and so waits for the other
                      .execute(
                          """
                          do $$ begin
                            %s;
                            update orders set customer_email = 'erased@kabar.invalid' where id = '%s';
                          end $$"""
                              .formatted(ERASE_LONG_AGO.formatted(erased), order)));
      shop.awaitLockWait("do $$");

      other.commit();
    }
    erasure.join();

    assertThat(listed(after(cursor), "erasedOrderIds")).containsExactlyInAnyOrder(order, erased);
  }

  private Response after(String token) {
    return shop.get("/corrected-orders?cursor=" + token);
  }

  private static List<String> listed(Response page, String field) {
    return page.json().get(field).valueStream().map(JsonNode::asString).toList();
  }

  private Response pay(String orderNumber) {
    return shop.report(
        "/payments",
        "{'orderNumber': '%s', 'customerEmail': 'wrong@example.com', 'totalAmount': 5}",
        orderNumber);
  }

  private Response correct(String address) {
    return shop.report(
        "/corrections", "{'orderNumber': '%s', 'customerEmail': '%s'}", number, address);
  }

  private void rejectCorrectionRow() {
    shop.sql()
        .update(
            """
            insert into rejected_report (kind, order_number, problem) values ('correction', ?, '{}')
            on conflict (coalesce(order_number, order_id::text), kind, reference) do update set last_at = now()
            """,
            number);
  }

  private Connection transaction() throws SQLException {
    Connection connection = shop.database().connect();
    connection.setAutoCommit(false);
    return connection;
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
