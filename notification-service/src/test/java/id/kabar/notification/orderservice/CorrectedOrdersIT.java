package id.kabar.notification.orderservice;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.serviceUnavailable;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import id.kabar.notification.store.GivenStore;
import id.kabar.testservers.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.util.ReflectionTestUtils;

/** Corrections and erasures survive a restore of either database. */
@Tag("slow")
@Tag("sql")
class CorrectedOrdersIT {

  private static final WireMockServer ORDER_SERVICE =
      new WireMockServer(wireMockConfig().dynamicPort().bindAddress("127.0.0.1"));

  private static SingleConnectionDataSource connection;
  private static JdbcClient jdbc;

  private final UUID corrected = UUID.randomUUID();
  private final UUID erased = UUID.randomUUID();

  @BeforeAll
  static void start() {
    ORDER_SERVICE.start();
    Database database = GivenStore.migratedDatabase();
    connection =
        new SingleConnectionDataSource(
            database.jdbcUrl(), database.user(), database.password(), true);
    jdbc = JdbcClient.create(connection);
  }

  @AfterAll
  static void stop() {
    ORDER_SERVICE.stop();
    connection.destroy();
  }

  @BeforeEach
  void backUpBeforeACorrectionAndAnErasure() {
    respond(list(""));
    startInstance();
    run("drop table if exists backup; create table backup as table corrected_order_state");
    respond(list("'orderIds':['%s'],'erasedOrderIds':['%s'],".formatted(corrected, erased)));
  }

  @Test
  void newInstanceSendsNothingAfterARestoreUntilOrderServiceResponds() {
    startInstance();
    restoreNotifications();
    var outage = ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(serviceUnavailable()));

    CorrectedOrders instance = startInstance();

    assertThatThrownBy(instance::requireCurrent)
        .isInstanceOfSatisfying(OrderLookupFailed.class, e -> assertThat(e.isPermanent()).isFalse())
        .hasMessageContainingAll("restored", "HTTP 503");
    ORDER_SERVICE.removeStub(outage);
    instance.refresh();
    assertKnowsBoth(instance);
  }

  @Test
  void emailsWaitWhileOrderServiceRecoversItsList() {
    restoreNotifications();
    respond(list("'recovering':true,"));

    CorrectedOrders instance = startInstance();

    assertThatThrownBy(instance::requireCurrent)
        .isInstanceOfSatisfying(OrderLookupFailed.class, e -> assertThat(e.isPermanent()).isFalse())
        .hasMessageContaining("the shop's outbox");
    respond(serviceUnavailable());
    assertThat(startInstance().refreshIfStale()).as("the list was not complete").isFalse();
    respond(list("'orderIds':['%s'],'erasedOrderIds':['%s'],".formatted(corrected, erased)));
    instance.refresh();
    assertKnowsBoth(instance);
  }

  @Test
  void runningInstanceWritesBackWhatARestoreRemoved() {
    CorrectedOrders running = startInstance();
    respond(list("")); // both are older than its next request
    restoreNotifications();

    running.refresh();

    assertKnowsBoth(running);
    respond(serviceUnavailable());
    assertKnowsBoth(startInstance());
  }

  @Test
  void refreshAheadReceivesTheListBeforeItIsStale() {
    var unchanged = ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(list("")));
    CorrectedOrders instance = startInstance();
    assertThat(instance.isErased(erased, null)).isFalse();
    ORDER_SERVICE.removeStub(unchanged);

    ReflectionTestUtils.setField(
        instance, "refreshAt", System.nanoTime() + Duration.ofMillis(99).toNanos());

    instance.refreshAhead();

    assertThat(instance.isErased(erased, null)).isTrue();
  }

  @Test
  void listSurvivesARestoreOfOrders() {
    startInstance();
    respond(list(""));

    assertKnowsBoth(startInstance());
  }

  @Test
  void erasureReachesOtherInstancesWhileOrderServiceIsUnavailable() {
    CorrectedOrders other = startInstance();
    respond(serviceUnavailable());

    startInstance().addErased(List.of(corrected));

    other.refresh();
    assertThat(other.isErased(corrected, null)).isTrue();
  }

  @Test
  void notFoundResponseHoldsEmailsAfterARestore() {
    startInstance();
    restoreNotifications();
    respond(okJson("{}").withStatus(404));

    assertThatThrownBy(startInstance()::requireCurrent).hasMessageContaining("HTTP 404");
  }

  @Test
  void listIsRequestedInPagesAndEmailsWaitForTheLastOneAfterARestore() {
    restoreNotifications();
    Instant second = Instant.EPOCH.plusSeconds(1);
    Instant third = Instant.EPOCH.plusSeconds(2);
    respond(serviceUnavailable());
    respondToPage(
        Instant.EPOCH, "{'orderIds':['%s'],'more':true,'next':'%s'}".formatted(corrected, second));
    CorrectedOrders instance = startInstance();
    assertThat(instance.refreshIfStale()).isFalse();

    respondToPage(second, "{'more':true,'next':'%s'}".formatted(third));
    respondToPage(third, "{'erasedOrderIds':['%s'],'next':'%s'}".formatted(erased, third));
    instance.refresh();

    assertKnowsBoth(instance);
  }

  @Test
  void onlyARestoreAfterTheUpgradeHoldsEmailsIfTheListWasNeverReceived() {
    respond(okJson("{}").withStatus(401));
    run("update corrected_order_state set completed_on = null");

    run("update ledger_checkpoint set rewound_at = now() - interval '1 day'");
    assertThat(startInstance().refreshIfStale()).isTrue();

    run("update ledger_checkpoint set rewound_at = now()");
    assertThat(startInstance().refreshIfStale()).isFalse();
  }

  @Test
  void runningInstanceReadsOnlyTheEntriesThatChanged() {
    CorrectedOrders running = startInstance();
    running.refresh();
    UUID unannounced = UUID.randomUUID();
    run(
        "insert into corrected_order (order_id, erased) values ('%s', true)"
            .formatted(unannounced));

    startInstance().addErased(List.of(corrected));
    running.refresh();

    assertThat(running.isErased(corrected, null)).isTrue();
    assertThat(running.isErased(unannounced, null)).isFalse();
  }

  private void assertKnowsBoth(CorrectedOrders instance) {
    instance.requireCurrent();
    assertThat(instance.isCorrected(corrected, UUID.randomUUID())).isTrue();
    assertThat(instance.isErased(erased, null)).isTrue();
    assertThat(instance.isErased(corrected, UUID.randomUUID())).isFalse();
  }

  /** Truncating gives the ledger a new file, as a restore does. */
  private static void restoreNotifications() {
    run(
        """
        truncate processed_event, corrected_order, corrected_order_state cascade;
        insert into corrected_order_state table backup
        """);
  }

  private static CorrectedOrders startInstance() {
    String url = "http://127.0.0.1:" + ORDER_SERVICE.port();
    var instance = new CorrectedOrders(GivenClient.with(Map.of("orders.url", url)), jdbc);
    instance.refresh();
    return instance;
  }

  private static ResponseDefinitionBuilder list(String fields) {
    return okJson(("{" + fields + "'next':'" + Instant.now() + "'}").replace('\'', '"'));
  }

  private static void respond(ResponseDefinitionBuilder response) {
    ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(response));
  }

  private static void respondToPage(Instant since, String json) {
    ORDER_SERVICE.stubFor(
        get(anyUrl())
            .withQueryParam("since", equalTo(since.toString()))
            .withQueryParam("limit", equalTo("500"))
            .willReturn(okJson(json.replace('\'', '"'))));
  }

  private static void run(String sql) {
    jdbc.sql(sql).update();
  }
}
