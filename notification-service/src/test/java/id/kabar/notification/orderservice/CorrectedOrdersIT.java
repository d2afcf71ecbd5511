package id.kabar.notification.orderservice;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.serviceUnavailable;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static java.time.temporal.ChronoUnit.MICROS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import id.kabar.notification.orderservice.CorrectedOrderTasks.FormerAddress;
import id.kabar.notification.store.GivenStore;
import id.kabar.operators.diagnostics.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.json.JsonMapper;

/** Corrections and erasures survive a restore of either database. */
@Tag("slow")
@Tag("sql")
class CorrectedOrdersIT {

  private static final WireMockServer ORDER_SERVICE =
      new WireMockServer(wireMockConfig().dynamicPort().bindAddress("127.0.0.1"));

  private static final Instant EARLIER = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = EARLIER.plusSeconds(3600);

  private static final UUID BEGINNING = new UUID(0, 0);
  private static final UUID FIRST = new UUID(0, 1);
  private static final UUID SECOND = new UUID(0, 2);

  private static GivenStore store;
  private static CorrectedOrderTasks tasks;
  private static JdbcClient jdbc;

  private final UUID corrected = UUID.randomUUID();
  private final UUID erased = UUID.randomUUID();

  @BeforeAll
  static void start() {
    ORDER_SERVICE.start();
    store = new GivenStore(GivenStore.migratedDatabase());
    tasks = store.create(CorrectedOrderTasks.class);
    jdbc = store.jdbc;
  }

  @AfterAll
  static void stop() {
    ORDER_SERVICE.stop();
    store.close();
  }

  @BeforeEach
  void backUpBeforeACorrectionAndAnErasure() {
    run("truncate corrected_order, confirmed_address, corrected_order_task");
    run("update corrected_order_state set next_cursor = default, orders_restored_at = null");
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
        .hasMessageContainingAll("emails wait", "HTTP 503");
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

  @ParameterizedTest
  @ValueSource(ints = {401, 403})
  void emailsWaitFromARefusalUntilTheListIsReceived(int status) {
    CorrectedOrders running = startInstance();
    var refusal = ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(okJson("{}").withStatus(status)));
    running.refresh();
    ORDER_SERVICE.removeStub(refusal);
    var outage = ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(serviceUnavailable()));

    running.refresh();

    assertThatThrownBy(running::requireCurrent)
        .isInstanceOfSatisfying(OrderLookupFailed.class, e -> assertThat(e.isPermanent()).isFalse())
        .hasMessageContainingAll("emails wait", "HTTP " + status);
    assertThat(running.isCertainlyUnlisted(List.of(UUID.randomUUID()))).isFalse();
    assertThat(startInstance().refreshIfStale()).as("after a restart").isFalse();
    ORDER_SERVICE.removeStub(outage);
    running.refresh();
    assertKnowsBoth(running);
    respond(serviceUnavailable());
    assertThat(startInstance().refreshIfStale()).as("in a later outage").isTrue();
  }

  @Test
  void instanceWithoutAKeyWaitsAlthoughAnotherReceivesTheList(@TempDir Path folder)
      throws IOException {
    for (Path key : List.of(folder.resolve("missing"), Files.createFile(folder.resolve("empty")))) {
      var client =
          GivenClient.with(Map.of("orders.url", url(), "orders.token-file", key.toString()));
      var withoutKey = new CorrectedOrders(client, jdbc);
      withoutKey.refresh();

      assertKnowsBoth(startInstance());
      ReflectionTestUtils.setField(withoutKey, "refreshAt", System.nanoTime());

      assertThatThrownBy(withoutKey::requireCurrent).hasMessageContaining("token-file");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/corrected-orders, false, 'All emails wait, because this service may not read /corrected-orders'",
    "/orders,           true,  Cannot read orders"
  })
  void onlyARefusalOfTheListHoldsEmailsAndDoctorSaysSo(String path, boolean sends, String finding) {
    ORDER_SERVICE.stubFor(get(urlPathEqualTo(path)).willReturn(okJson("{}").withStatus(403)));
    OrderServiceClient client = GivenClient.with(Map.of("orders.url", url()));
    var instance = new CorrectedOrders(client, jdbc);

    List<Finding> findings = new OrderServiceDiagnostic(client, instance, jdbc).run();

    assertThat(findings).singleElement().asString().contains("ERROR", finding, "HTTP 403");
    assertThat(instance.refreshIfStale()).isEqualTo(sends);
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
    assertThat(instance.isErased(erased, null, null)).isFalse();
    ORDER_SERVICE.removeStub(unchanged);

    ReflectionTestUtils.setField(
        instance, "refreshAt", System.nanoTime() + Duration.ofMillis(99).toNanos());

    instance.refreshAhead();

    assertThat(instance.isErased(erased, null, null)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"this instance", "another instance", "order-service"})
  void claimSeesAnErasureThatIsNoLongerAmongTheRecentEntries(String source) {
    respond(list(""));
    CorrectedOrders instance = startInstance();
    var claim = new SharedLookup(List.of(erased));
    Listing before = instance.lookUpCurrent(claim);
    instance.refresh();
    assertThat(instance.lookUpCurrent(claim)).as("without a change").isSameAs(before);

    switch (source) {
      case "this instance" -> instance.addErased(List.of(erased));
      case "another instance" -> {
        newInstance().addErased(List.of(erased));
        instance.refresh();
      }
      default -> {
        respond(list("'erasedOrderIds':['%s'],".formatted(erased)));
        instance.refresh();
        respond(list(""));
      }
    }
    ((RecentEntries) ReflectionTestUtils.getField(instance, "recent"))
        .addAll(
            Stream.generate(() -> ListEntry.of(UUID.randomUUID(), true))
                .limit(RecentEntries.LIMIT)
                .toList());

    assertThat(before.isErased(erased)).isFalse();
    assertThat(instance.lookUpCurrent(claim).isErased(erased)).isTrue();
  }

  @Test
  void everyEmailOfAClaimRequiresACurrentList() {
    CorrectedOrders instance = startInstance();
    var claim = new SharedLookup(List.of(erased));
    instance.lookUpCurrent(claim);

    respond(okJson("{}").withStatus(403));
    instance.refresh();

    assertThatThrownBy(() -> instance.lookUpCurrent(claim)).hasMessageContaining("emails wait");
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
    assertThat(other.isErased(corrected, null, null)).isTrue();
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
    respond(serviceUnavailable());
    respondAfter(BEGINNING, list("'orderIds':['%s'],'more':true,".formatted(corrected), FIRST));
    CorrectedOrders instance = startInstance();
    assertThat(instance.refreshIfStale()).isFalse();

    respondAfter(FIRST, list("'more':true,", SECOND));
    respondAfter(SECOND, list("'erasedOrderIds':['%s'],".formatted(erased), SECOND));
    instance.refresh();

    assertKnowsBoth(instance);
  }

  @Test
  void onlyARestoreAfterTheUpgradeHoldsEmailsIfTheListWasNeverReceived() {
    respond(serviceUnavailable());
    run("update corrected_order_state set completed_on = null");

    run("update ledger_checkpoint set rewound_at = now() - interval '1 day'");
    assertThat(startInstance().refreshIfStale()).isTrue();

    run("update ledger_checkpoint set rewound_at = now()");
    assertThat(startInstance().refreshIfStale()).isFalse();
  }

  @Test
  void runningInstanceWritesBackOnlyTheEntriesThatItHasSeenChange() {
    CorrectedOrders running = startInstance();
    running.refresh();
    UUID unannounced = UUID.randomUUID();
    store.run("insert into corrected_order (order_id, erased) values (?, true)", unannounced);
    startInstance().addErased(List.of(corrected));
    running.refresh();
    respond(list(""));

    restoreNotifications();
    running.refresh();

    assertThat(store.texts("select order_id from corrected_order where erased"))
        .containsExactlyInAnyOrder(corrected.toString(), erased.toString());
  }

  @Test
  void newInstanceWritesBackTheLatestEntriesAndTheirAddresses() {
    startInstance()
        .addErased(Stream.generate(UUID::randomUUID).limit(RecentEntries.LIMIT).toList());
    respond(list(address("new", LATER)));
    startInstance();
    respond(list(address("old", EARLIER))); // order-service has lost the correction
    CorrectedOrders started = startInstance();

    restoreNotifications();
    started.refresh();

    assertThat(store.texts("select digest from confirmed_address")).containsExactly("new");
    assertThat(store.texts("select count(*) from corrected_order"))
        .containsExactly(String.valueOf(RecentEntries.LIMIT));
    assertThat(started.isErased(erased, null, null)).as("an older entry").isFalse();
  }

  @Test
  void readingTheWholeListAgainKeepsTheLatestEntriesInMemory() {
    CorrectedOrders running = startInstance();
    List<UUID> old = Stream.generate(UUID::randomUUID).limit(RecentEntries.LIMIT).toList();
    store.run(
        "insert into corrected_order select unnest(?), true", (Object) old.toArray(UUID[]::new));
    String ids = JsonMapper.shared().writeValueAsString(old);
    respond(list("", SECOND));
    respondAfter(FIRST, list("'erasedOrderIds':%s,'more':true,".formatted(ids), SECOND));
    setCursor(FIRST);
    await() // a large page can exceed the timeout
        .until(
            () -> {
              running.refresh();
              return storedCursor().equals(SECOND);
            });

    restoreNotifications();
    running.refresh();

    assertKnowsBoth(running);
  }

  @Test
  void erasureAppliesBetweenAFailoverAndTheNextRefresh() {
    CorrectedOrders running = startInstance();

    restoreNotifications();

    assertThat(running.isErased(erased, null, null)).isTrue();
  }

  @Test
  void newInstanceContinuesAtTheStoredCursor() {
    setCursor(FIRST);
    respond(serviceUnavailable());
    respondAfter(FIRST, list("'erasedOrderIds':['%s'],".formatted(erased), SECOND));
    startInstance();
    respondAfter(SECOND, list("'orderIds':['%s'],".formatted(corrected), SECOND));

    assertKnowsBoth(startInstance());
  }

  @Test
  void runningInstanceRequestsAgainWhatARestoreRemoved() {
    CorrectedOrders running = startInstance();
    UUID old = UUID.randomUUID();
    respond(list(""));
    respondAfter(FIRST, list("'erasedOrderIds':['%s'],".formatted(old), SECOND));

    restoreNotifications();
    setCursor(FIRST);
    running.refresh();

    assertThat(running.isErased(old, null, null)).isTrue();
  }

  @Test
  void pageDoesNotMoveACursorThatAFailoverHasMovedBack() {
    var table = new CorrectedOrderTable(jdbc);
    CorrectedOrderTable.State beforeRequest = table.state();
    setCursor(SECOND);

    String page = "{\"nextCursor\":\"%s\"}".formatted(FIRST);
    table.addPage(beforeRequest, JsonMapper.shared().readValue(page, ListPage.class), List.of());

    assertThat(storedCursor()).isEqualTo(SECOND);
  }

  @Test
  void responseWithoutACursorIsNotAnEmptyList() {
    restoreNotifications();
    respond(okJson("{}"));

    assertThatThrownBy(startInstance()::requireCurrent).hasMessageContaining("unexpected content");
  }

  @Test
  void pageThatCannotBeStoredWholeLeavesNothing() {
    setCursor(FIRST);
    respond(list("'erasedOrderIds':['%s'],'erasedFormerAddresses':[{}],".formatted(erased)));

    assertThatThrownBy(CorrectedOrdersIT::startInstance).isInstanceOf(DataAccessException.class);

    assertThat(store.texts("select order_id from corrected_order")).isEmpty();
    assertThat(storedCursor()).isEqualTo(FIRST);
  }

  @Test
  void requestWithoutNewEntriesWritesNothing() {
    CorrectedOrders running = startInstance();
    List<String> revision = store.texts("select revision from corrected_order_state");

    running.refresh();

    assertThat(store.texts("select revision from corrected_order_state")).isEqualTo(revision);
  }

  @Test
  void emailsWaitOnceForTheWholeListAfterARestoreOfOrdersThatKeptTheCursor() {
    respond(list("'restoredAt':'%s',".formatted(Instant.EPOCH), SECOND));
    startInstance();
    String restored = "'restoredAt':'%s',".formatted(EARLIER);
    respond(list(restored, SECOND));
    respondAfter(BEGINNING, list(restored + "'more':true,", FIRST));
    respondAfter(FIRST, serviceUnavailable());
    CorrectedOrders instance = startInstance();
    assertThat(instance.refreshIfStale()).isFalse();

    String both = "'orderIds':['%s'],'erasedOrderIds':['%s'],".formatted(corrected, erased);
    respondAfter(FIRST, list(restored + both, SECOND));
    respondAfter(BEGINNING, serviceUnavailable());
    instance.refresh();

    assertKnowsBoth(instance);
    assertKnowsBoth(startInstance());
  }

  @Test
  void restoreOfOrdersIsNoticedAlthoughTheListIsEmpty() {
    respond(list("'restoredAt':'%s',".formatted(Instant.EPOCH)));
    startInstance();
    respond(list("'restoredAt':'%s','recovering':true,".formatted(EARLIER)));
    startInstance();
    respond(serviceUnavailable());

    assertThat(startInstance().refreshIfStale()).isFalse();
  }

  @Test
  void newInstanceContinuesAfterTheLastChangeEvenIfThatAddedNothing() {
    startInstance();
    respond(list("'orderIds':['%s'],".formatted(corrected), FIRST));
    startInstance();

    assertThat(storedCursor()).isEqualTo(FIRST);
  }

  @Test
  void emailsWaitForTheWholeListIfOrderServiceDoesNotKnowTheCursor() {
    setCursor(SECOND);
    respondAfter(SECOND, list("'unknownCursor':true,"));
    respondAfter(BEGINNING, serviceUnavailable());
    CorrectedOrders instance = startInstance();
    assertThat(instance.refreshIfStale()).isFalse();

    respondAfter(BEGINNING, list("'orderIds':['%s'],'more':true,".formatted(corrected), FIRST));
    respondAfter(FIRST, list("'erasedOrderIds':['%s'],".formatted(erased), FIRST));
    instance.refresh();

    assertKnowsBoth(instance);
  }

  @Test
  void emailsWaitWhileMorePagesFollowButNotWhileOrderServiceIsUnavailable() {
    respondAfter(BEGINNING, list("'more':true,", FIRST));
    respondAfter(FIRST, list("'more':true,", FIRST)); // without an end

    assertThatThrownBy(newInstance()::requireCurrent)
        .isInstanceOf(OrderLookupFailed.MorePages.class);
    respondAfter(FIRST, serviceUnavailable());
    assertThat(newInstance().refreshIfStale()).isTrue();
  }

  @Test
  void callerThatReceivesAPageRequestsTheNextOne() {
    respondAfter(BEGINNING, list("'orderIds':['%s'],'more':true,".formatted(corrected), FIRST));
    respondAfter(FIRST, list("'erasedOrderIds':['%s'],".formatted(erased), SECOND));

    await() // on a busy machine, the first page can use up the caller's time
        .until(
            () -> {
              store.run("update corrected_order_state set next_cursor = default");
              return newInstance().refreshIfStale();
            });

    assertThat(storedCursor()).isEqualTo(SECOND);
  }

  @Test
  void tasksOutliveTheInstanceThatStoredTheirPage() {
    var former = new FormerAddress(UUID.randomUUID(), "digest", Set.of(corrected));
    respond(
        list(
            "'orderIds':['%s'],'erasedOrderIds':['%s'],'erasedFormerAddresses':[%s],%s"
                .formatted(
                    corrected,
                    erased,
                    JsonMapper.shared().writeValueAsString(former),
                    address("new", Instant.now().truncatedTo(MICROS)))));
    startInstance();
    startInstance(); // receives the same page

    assertThat(runTasks(List.of(corrected))).containsExactly(corrected, erased, former);
    assertThat(runTasks(List.of())).containsExactly(corrected, erased, former);
    run("update corrected_order_task set repeat_until = now() - interval '1 second'");
    assertThat(runTasks(List.of(erased))).containsExactly(erased, former);
    assertThat(runTasks(List.of())).containsExactly(erased);
    assertThat(runTasks(List.of())).isEmpty();
  }

  /** Returns the subjects of all tasks. */
  private static List<Object> runTasks(List<UUID> unfinished) {
    List<Object> subjects = new ArrayList<>();
    CorrectedOrderTasks.Work work =
        ids -> {
          subjects.addAll(ids);
          return unfinished;
        };
    tasks.runCorrections(work);
    tasks.runErasures(work);
    tasks.runFormerAddresses(subjects::add);
    return subjects;
  }

  private static String address(String digest, Instant confirmedAt) {
    return "'addresses':[{'order':'INV/1','digest':'%s','confirmedAt':'%s','correctionFailed':false}],"
        .formatted(digest, confirmedAt);
  }

  private static UUID storedCursor() {
    return new CorrectedOrderTable(jdbc).state().nextCursor();
  }

  private static void setCursor(UUID cursor) {
    store.run("update corrected_order_state set next_cursor = ?", cursor);
  }

  private void assertKnowsBoth(CorrectedOrders instance) {
    instance.requireCurrent();
    assertThat(instance.lookUp(Stream.of(corrected)).isListed(corrected)).isTrue();
    assertThat(instance.isErased(erased, null, null)).isTrue();
    assertThat(instance.isErased(corrected, UUID.randomUUID(), null)).isFalse();
  }

  /** Truncating gives the ledger a new file, as a restore does. */
  private static void restoreNotifications() {
    run(
        """
        truncate processed_event, corrected_order, confirmed_address, corrected_order_state cascade;
        insert into corrected_order_state table backup
        """);
  }

  private static CorrectedOrders startInstance() {
    CorrectedOrders instance = newInstance();
    instance.refresh();
    return instance;
  }

  private static CorrectedOrders newInstance() {
    return new CorrectedOrders(GivenClient.with(Map.of("orders.url", url())), jdbc);
  }

  private static String url() {
    return "http://127.0.0.1:" + ORDER_SERVICE.port();
  }

  private static ResponseDefinitionBuilder list(String fields) {
    return list(fields, BEGINNING);
  }

  private static ResponseDefinitionBuilder list(String fields, UUID nextCursor) {
    return okJson(("{" + fields + "'nextCursor':'" + nextCursor + "'}").replace('\'', '"'));
  }

  private static void respond(ResponseDefinitionBuilder response) {
    ORDER_SERVICE.stubFor(get(anyUrl()).willReturn(response));
  }

  private static void respondAfter(UUID cursor, ResponseDefinitionBuilder response) {
    ORDER_SERVICE.stubFor(
        get(anyUrl())
            .withQueryParam("cursor", equalTo(cursor.toString()))
            .withQueryParam("limit", equalTo("500"))
            .willReturn(response));
  }

  private static void run(String sql) {
    jdbc.sql(sql).update();
  }
}
