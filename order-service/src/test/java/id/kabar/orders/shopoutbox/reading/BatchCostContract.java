package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.api.AttachmentAccess;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;

/** The queries and the memory that a poll needs, also for large rows. */
interface BatchCostContract extends ShopOutboxSteps {

  @Test
  @Tag("slow")
  default void rowsWithFilesAreAppliedOneAtATimeAndInTheSequenceOfTheirOrder() {
    String files = GivenAttachments.field(AttachmentAccess.MAX_FILE_BYTES);
    insert("payment", "A", "{" + files + ", " + PAID.substring(1));
    insert("payment", "B", PAID.replace("}", ", " + files + "}"));
    insert("payment", "C", PAID.replace("}", ", " + GivenAttachments.field(7_000_000) + "}"));
    insert("refund", "A", REFUND);
    insert("payment", "A", PAID.replace("}", ", " + GivenAttachments.field(1) + "}"));
    List<Long> overlapping = new CopyOnWriteArrayList<>();
    intercept(
        id -> {
          if ((id == 2 && !accepted().contains(1L)) || (id == 3 && !accepted().contains(2L))) {
            overlapping.add(id);
          }
          return null;
        });

    assertThat(drain()).containsExactly("done", "done", "failed", "done", "done");
    assertThat(overlapping).isEmpty();
    assertThat(accepted()).containsSubsequence(1L, 4L, 5L);
    assertThat(events("B")).singleElement().asString().contains("\"attachmentBytes\":5242880");
    assertThat(column("error").get(2)).contains("5 MiB");
    assertThat(column("warnings").get(4)).contains("attachments were dropped");
    assertThat(rejectedReports("C")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {150_000, 500_000})
  @Tag("slow")
  default void claimFindsTheOrderAfterTheFiles(int bytes) {
    String files = "{" + GivenAttachments.field(bytes) + ", ";
    insert("email", "alone", files + STANDALONE_EMAIL.substring(1));
    insert("payment", "A", files + "\"customerName\": \"René\", " + PAID.substring(1));
    insert("payment", "B", files + "\"data\": {\"orderNumber\": \"X\"}, " + PAID.substring(1));
    insert("refund", "A", REFUND);
    insert("refund", "B", REFUND);
    Reports counted = Mockito.mock(Reports.class, AdditionalAnswers.delegatesTo(realReports()));
    var rows = WaitingRows.inBulk(connection(), counted, new LargeRows());

    Claim.Batch batch =
        connection().inTransaction(now -> new Claim(connection(), rows, Set.of()).next(now));

    assertThat(batch.sequences())
        .map(sequence -> sequence.rows().stream().map(Row::id).toList())
        .containsExactly(List.of(1L), List.of(2L, 4L), List.of(3L, 5L));
    int wholeLoads = kabar().jdbcUrl().startsWith("jdbc:postgresql:") ? 1 : 3;
    Mockito.verify(counted, Mockito.times(wholeLoads)).maxPayloadBytes(); // once per whole load
  }

  @Test
  default void batchIsReadOnce() {
    insert("payment", "A", PAID);
    insert("email", "alone", STANDALONE_EMAIL + " ".repeat(50_000));
    ShopConnection counted = Mockito.spy(connection());

    reader().poll(counted);

    assertThat(column("status")).containsExactly("done", "done");
    Mockito.verify(counted).sql(ShopOutboxSql.READ);
    Mockito.verify(counted, Mockito.never()).sql(ShopOutboxSql.READ_FROM_ORDER_NUMBER);
  }

  @Test
  @Tag("slow")
  default void batchOfMessagesEndsAtItsByteBudgetAndGetsFewerWorkers() {
    insertMany(60, "email", "alone", STANDALONE_EMAIL + " ".repeat(100_000));
    acceptWithoutApplying();
    RowWorkers workers = Mockito.spy(workers());
    use(reader(settings(kabar()), recovery(), workers));

    drain();
    insert("payment", "A", PAID);
    drain();

    assertThat(column("status")).hasSize(61).containsOnly("done");
    assertThat(Mockito.mockingDetails(workers).getInvocations())
        .map(run -> Arrays.asList(run.getArguments()).subList(0, 2))
        .as("the sequences of each batch, and whether its rows are small")
        .containsExactly(List.of(50, false), List.of(10, false), List.of(1, true));
  }

  @Test
  default void costOfAPollGrowsNeitherWithDoneRowsNorWithTheBacklog() {
    acceptWithoutApplying();
    shop().execute(series(10_000, "(status, due_ms)", "'done', 4000000000000"));
    insert("payment", "A", PAID);
    connection().inTransaction(now -> now); // checks the key, and MySQL counts its catalog's rows
    long before = rowsRead(connection());
    reader().poll(connection());
    reader().poll(connection());
    Pruner.prune(connection(), Duration.ofDays(1), expiredAddresses());
    assertThat(rowsRead(connection()) - before).isBetween(1L, 100L);

    shop().execute(series(10_000, "(type)", "'payment'"));
    before = rowsRead(connection());
    reader().poll(connection());
    assertThat(rowsRead(connection()) - before).isBetween(200L, 3000L);
  }
}
