package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.SpareConnection;
import id.kabar.testservers.Database;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.system.CapturedOutput;

/** The reader's thread and connection, and how their faults are reported. */
interface ConnectionContract extends ShopOutboxSteps {

  @Test
  default void serverEndsTheTransactionOfASilentInstance() {
    Long seconds =
        connection()
            .inTransaction(_ -> connection().sql(idleTimeoutQuery()).query(Long.class).single());

    assertThat(seconds).isEqualTo(20);
  }

  @Test
  default void stopWaitsForTheBatchInFlight() {
    insert("payment", "A", PAID);
    CompletableFuture<Boolean> applying = new CompletableFuture<>();
    intercept(
        _ -> {
          applying.complete(true);
          await().until(() -> !reader().isRunning());
          return null;
        });
    reader().start();
    await().until(applying::isDone);

    reader().stop();

    assertThat(column("status")).containsExactly("done");
  }

  @Test
  default void spareConnectionIsReusedUntilItBreaks() {
    var spare = new SpareConnection(settings(kabar()));
    closing(spare::close);
    ShopConnection first = spare.use(it -> it);
    assertThat(spare.<ShopConnection>use(it -> it)).isSameAs(first);

    terminateKabarSessions();

    assertThat(spare.<Long>use(it -> it.inTransaction(now -> now))).isPositive();
  }

  @Test
  default void doctorNamesCauseAndFix() {
    assertThat(doctor(kabar()))
        .singleElement()
        .extracting(Finding::severity)
        .isEqualTo(Severity.OK);
    assertThat(doctor(new Database(kabar().jdbcUrl(), kabar().user(), "wrong-secret")).toString())
        .contains("rejects the login", "orders.shop-outbox.password")
        .doesNotContain("wrong-secret");

    shop()
        .execute(
            "insert into kabar_outbox (status, created_at) values ('failed', '2020-01-01'), ('waiting', '2020-01-01')");
    assertThat(doctor(kabar()).toString())
        .contains("Failed rows in kabar_outbox: 1", "exceeds orders.shop-outbox.max-wait");

    administer("revoke delete on kabar_outbox from " + kabar().user());
    assertThat(doctor(kabar()).toString()).contains("lacks a privilege");
    administer("alter table kabar_outbox drop column warnings");
    assertThat(doctor(kabar()).toString()).contains("is missing", "warnings");
    administer("drop table kabar_outbox");
    assertThat(doctor(kabar()).toString()).contains("is missing", "examples/sql");
    assertThat(outbox().backlog().problem()).contains("is missing");
  }

  @Test
  default void readerLogsAnIncidentOnceAndRecovers(CapturedOutput log) {
    insert("payment", "A", PAID);
    ShopOutboxHealth health = new ShopOutboxHealth(settings(kabar()), reader().loop());
    setReadOnly(true);
    try {
      reader().start();
      await().until(() -> health.health().getStatus().getCode().equals("READ_ONLY"));
      Fault first = reader().fault().orElseThrow();
      await().untilAsserted(() -> assertThat(reader().fault()).get().isNotSameAs(first));
      assertThat(accepted()).isEmpty();
    } finally {
      setReadOnly(false);
    }

    await().until(() -> health.health().getStatus().getCode().equals("UP"));
    assertThat(column("status")).containsExactly("done");
    assertThat(log).containsOnlyOnce("Reading the shop's outbox failed").contains("works again");
  }

  @Test
  default void missingDeletePrivilegeStopsOnlyThePruning() {
    administer("revoke delete on kabar_outbox from " + kabar().user());
    reader().start();
    await()
        .until(
            () -> reader().fault().map(Fault::kind).equals(Optional.of(Fault.Kind.ACCESS_DENIED)));

    insert("payment", "A", PAID);

    await().until(() -> column("status").equals(List.of("done")));
  }
}
