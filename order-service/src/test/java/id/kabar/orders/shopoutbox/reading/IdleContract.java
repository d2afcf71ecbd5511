package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

/** What the reader costs the shop while it has no row to apply. */
interface IdleContract extends ShopOutboxSteps {

  @Test
  default void idlePollIsOneQueryThatFindsNewAndDueRows() {
    ShopConnection counted = Mockito.spy(connection());
    insertDone("refund", "A", REFUND);
    shop().execute("update kabar_outbox set due_ms = due_ms + 3600000");

    await() // a full poll follows every ten seconds
        .untilAsserted(
            () -> {
              Mockito.clearInvocations(counted);
              reader().pollUnlessIdle(counted);
              Mockito.verify(counted, Mockito.never()).inTransaction(Mockito.any());
            });

    insert("payment", "B", PAID);
    assertThat(reader().pollUnlessIdle(counted)).isZero();
    assertThat(reader().pollUnlessIdle(counted)).isEqualTo(POLL_INTERVAL);
    shop().execute("update kabar_outbox set due_ms = due_ms - 7200000 where id = 1");
    assertThat(reader().pollUnlessIdle(counted)).isZero();
  }

  @Test
  default void readerWaitsASecondAfterADueRowThatItCannotTake() throws SQLException {
    insert("payment", "A", PAID);
    Connection holder = transaction();
    try (Statement lock = holder.createStatement()) {
      lock.execute("select id from kabar_outbox where id = 1 for update");
    }

    assertThat(reader().pollUnlessIdle(connection())).isEqualTo(Duration.ofSeconds(1));

    holder.rollback();
    assertThat(reader().pollUnlessIdle(connection())).isZero();
    assertThat(column("status")).containsExactly("done");
  }

  @ParameterizedTest
  @ValueSource(strings = {"done", "waiting"})
  default void idlePollUsesTheIndexOfATableThatWasAnalyzedEmpty(String status) {
    boolean postgres = kabar().jdbcUrl().startsWith("jdbc:postgresql:");
    administer(postgres ? "vacuum analyze kabar_outbox" : "analyze table kabar_outbox");
    connection().inTransaction(now -> now);
    for (int i = 0; i < 12; i++) { // often enough for a driver and a server to keep the plan
      assertThat(connection().mayHaveDueRow()).isFalse();
    }
    shop().execute(series(5_000, "(status, due_ms)", "'" + status + "', 4000000000000"));
    long before = rowsRead(connection());

    assertThat(connection().mayHaveDueRow()).isFalse();
    insert("payment", "A", PAID);
    assertThat(connection().mayHaveDueRow()).isTrue();

    assertThat(rowsRead(connection()) - before).isBetween(1L, 100L);
  }
}
