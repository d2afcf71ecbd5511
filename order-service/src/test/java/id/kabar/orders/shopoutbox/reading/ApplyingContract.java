package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.report.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;

/** Each committed row is applied once, in the sequence of its order, or fails with its cause. */
interface ApplyingContract extends ShopOutboxSteps {

  @Test
  default void rowIsAppliedAndLosesItsPayloadIfNoneIsRetained() {
    use(reader(settings(kabar(), Duration.ZERO)));
    insert("payment", "A", PAID.replace("}", ", \"customerName\": \"René\\nS\"}"));

    drain();

    assertThat(column("status")).containsExactly("done");
    assertThat(column("payload")).containsOnlyNulls();
    assertThat(column("order_number")).containsExactly(prefix() + "A");
    assertThat(column("warnings").getFirst()).startsWith("customerName");
    assertThat(events("A")).singleElement().asString().contains("René");
  }

  @Test
  default void standaloneEmailsDoNotBlockEachOtherAndAreNotDoubled() throws SQLException {
    insert("email", "locked", STANDALONE_EMAIL);
    insert("email", "A", STANDALONE_EMAIL);
    Connection other = transaction();
    try (Statement lock = other.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 1 for update");
    }
    assertThat(drain()).containsExactly("waiting", "done");

    insert("email", "A", STANDALONE_EMAIL.replace("}", ", \"data\": {\"left\": 2}}"));

    assertThat(drain()).containsExactly("waiting", "done", "done");
    assertThat(column("warnings").getLast()).startsWith("data must be the same");
    assertThat(api().get("/emails?key=" + prefix() + "A").json().get("emails")).hasSize(1);
  }

  @Test
  default void failedEmailIsARejectedReportUntilItIsFixed() {
    insert("email", "A", STANDALONE_EMAIL.replace("@", ""));
    assertThat(drain()).containsExactly("failed");
    assertThat(api().get("/rejected-reports").body()).contains("notice/" + prefix() + "A");

    shop()
        .execute(
            "update kabar_outbox set status = 'waiting', payload = '%s'"
                .formatted(json("A", STANDALONE_EMAIL)));

    assertThat(drain()).containsExactly("done");
    assertThat(api().get("/rejected-reports").body()).doesNotContain(prefix());
  }

  @Test
  default void rowIsMarkedOnlyAfterKabarCommittedAndIsNotDoubled() {
    insert("payment", "A", PAID);
    intercept(
        _ -> {
          terminateKabarSessions();
          return null;
        });

    assertThatThrownBy(() -> reader().poll(connection())).isInstanceOf(DataAccessException.class);
    assertThat(column("status")).containsExactly("waiting");
    assertThat(events("A")).hasSize(1);

    intercept(_ -> null);
    reader().poll(closing(new ShopConnection(settings(kabar()))));
    assertThat(column("status")).containsExactly("done");
    assertThat(events("A")).hasSize(1);
  }

  @Test
  default void openTransactionsDelayNeitherSideAndALateCommitIsRead() throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "late", PAID);
    insert("payment", "A", PAID);
    intercept(
        id -> {
          if (id == 2) { // while Kabar holds its locks; a wait would fail the batch
            insert("payment", "during", PAID);
          }
          return null;
        });

    drain();
    Pruner.prune(connection(), Duration.ZERO, expiredAddresses());
    assertThat(accepted()).containsExactly(2L, 3L);

    late.commit();
    drain();
    assertThat(accepted()).containsExactly(2L, 3L, 1L);
  }

  @Test
  default void lockedRowHoldsBackOnlyItsOwnOrder() throws SQLException {
    useLatin1();
    insert("order", "A", PAID);
    insertMany(1000, "payment", "A", PAID);
    insert("payment", "a", PAID); // another order, whatever the collation says
    Connection other = transaction();
    try (Statement lock = other.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 1 for update");
    }

    drain();
    assertThat(accepted()).containsExactly(1002L);

    other.rollback();
    acceptWithoutApplying();
    drain();
    assertThat(accepted().subList(1, accepted().size())).hasSize(1001).isSorted();
  }

  @Test
  default void orderThatIsLockedInKabarHoldsBackNoOther() throws SQLException {
    insert("payment", "A", PAID);
    drain();
    insert("refund", "A", REFUND);
    insert("payment", "B", PAID);
    try (Connection holder = requireNonNull(api().sql().getDataSource()).getConnection();
        Statement lock = holder.createStatement()) {
      holder.setAutoCommit(false);
      lock.execute("select from orders where order_number = '" + prefix() + "A' for update");

      reader().poll(connection());

      assertThat(column("status")).containsExactly("done", "waiting", "done");
      assertThat(column("error").get(1)).startsWith("The order is locked");
      holder.rollback();
    }
    await().until(() -> drain().equals(List.of("done", "done", "done")));
  }

  @Test
  default void replicasApplyEachRowOnceAndEachOrderInSequence() throws SQLException {
    int orders = 150;
    try (Connection bulk = shop().connect()) {
      bulk.setAutoCommit(false);
      for (int i = 0; i < 1200; i++) { // the rows of an order span two or three batches
        insert(bulk, "shipment", "O" + (i / 300 * orders + i % orders), SHIPMENT);
      }
      bulk.commit();
    }
    acceptWithoutApplying();

    List<ReadingInstance> replicas = List.of(reader(kabar()), reader(kabar()), reader(kabar()));
    replicas.forEach(ReadingInstance::start);

    await().until(() -> outbox().backlog().waiting() == 0);
    assertThat(accepted()).hasSize(1200).doesNotHaveDuplicates();
    assertThat(
            accepted().stream()
                .collect(Collectors.groupingBy(id -> (id - 1) / 300 * orders + (id - 1) % orders))
                .values())
        .allSatisfy(ids -> assertThat(ids).isSorted());
  }

  @Test
  default void invalidRowsFailWithTheErrorOfTheApiInAnyCharacterSet() {
    useLatin1();
    shop()
        .execute("insert into kabar_outbox (type, payload) values (null, null), ('payment', null)");
    insert("payment", "A", PAID.replace("100", "-1"));
    insert("payment", "B", PAID);
    insert("payment", "\\u4e2d", PAID.replace("}", ", \"customerName\": \"René\"}"));
    insert("payment", "huge", PAID + " ".repeat(3_000_000));
    insert("payment", "large", " ".repeat(150_000) + PAID);
    intercept(id -> id == 4 ? new Outcome.Rejected("中\0") : null);

    assertThat(drain())
        .containsExactly("failed", "failed", "failed", "failed", "done", "failed", "done");
    assertThat(column("error").get(2)).contains("totalAmount");
    assertThat(column("error").get(3)).isEqualTo("\\u4e2d\\u0000");
    assertThat(column("order_number").get(4)).endsWith("\\u4e2d");
    assertThat(events("中")).singleElement().asString().contains("René");
    assertThat(rejectedReports("A")).isEqualTo(1);
  }

  @Test
  default void rowThatCannotBeMarkedBlocksNoOther() {
    insertMany(Claim.BATCH_SIZE, "stuck", "A", "{}");
    insert("payment", "B", PAID);
    shop().execute("alter table kabar_outbox add check (type <> 'stuck' or processed_at is null)");
    acceptWithoutApplying();

    assertThat(drain().getLast()).isEqualTo("done");
    assertThat(outbox().backlog().waiting()).isEqualTo(Claim.BATCH_SIZE);
  }

  @Test
  default void operatorListsRetriesAndDismissesRows() {
    useLatin1();
    for (String order : List.of("A", "B", "C")) {
      insert("payment", order, PAID.replace("100", "-1"));
    }
    insert("refund", "D", REFUND);
    drain();

    ShopOutbox.Backlog backlog = outbox().backlog();
    assertThat(List.of(backlog.waiting(), backlog.failed())).containsExactly(1L, 3L);
    assertThat(backlog.oldestFailed()).isPositive().isLessThan(Duration.ofMinutes(30));
    assertThat(outbox().oldest(2)).extracting(ShopOutbox.Entry::id).containsExactly(1L, 2L, 4L);
    assertThat(Duration.between(outbox().oldest(1).getFirst().createdAt(), Instant.now()).abs())
        .isLessThan(Duration.ofMinutes(30));

    assertThat(outbox().retry(1, json("A", PAID.replace("}", ", \"customerName\": \"中\"}"))))
        .isTrue();
    assertThat(List.of(outbox().dismiss(2), outbox().dismiss(4), outbox().retry(4, null)))
        .containsExactly(true, false, false);
    outbox().dismissByKey(new RowKey(3, 1)); // the row that had this id before a restore
    assertThat(outbox().retryAll()).isEqualTo(1);
    assertThat(drain()).containsExactly("done", "failed", "waiting");
    assertThat(events("A")).singleElement().asString().contains("中");

    outbox().dismissByKey(new RowKey(3, outbox().oldest(1).getFirst().createdAt().toEpochMilli()));
    assertThat(outbox().backlog().failed()).isZero();
  }

  @Test
  default void correctionIsRetriedOnlyByItsId() {
    insert(" Correction", "A", "{}");
    drain();

    assertThat(outbox().retryAll()).isZero();
    assertThat(outbox().retry(1, null)).isTrue();
  }
}
