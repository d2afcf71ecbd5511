package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.recovery.LostRows;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.table.Taken;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.transaction.CannotCreateTransactionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Done rows that Kabar's database has lost in a restore. */
interface RecoveryContract extends ShopOutboxSteps {

  @Test
  default void lostRowsAreRecoveredBeforeNewOnesWhateverTheirIds() throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "A", PAID);
    insert("payment", "kept", PAID);
    drain();
    insert("payment", "A", PAID);
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    late.commit();
    insert("shipment", "A", SHIPMENT.replace("}", ", \"shippedAt\": \"2026-01-01T00:00:00Z\"}"));

    assertThat(recovery().unchecked()).isPresent();
    assertThat(recovery().isCompared()).isFalse();
    assertThat(drain()).containsOnly("done");
    assertThat(recovery().isCompared()).isTrue();

    assertThat(accepted()).containsExactly(3L, 4L, 1L, 5L);
    assertThat(recipients("A")).containsExactly("budi", "budi");
    assertThat(headers("A").getFirst()).contains("kabar-recovered-from");
    assertThat(headers("A").getLast()).contains("kabar-taken-at", "kabar-ignore-reported-time");
    assertThat(recovery().unchecked()).isEmpty();
    assertThat(Instant.parse(orderView("A", "customer").at("/addressState/confirmedAt").asString()))
        .isBefore(
            api()
                .sql()
                .queryForObject("select max(at) from outbox_audit", OffsetDateTime.class)
                .toInstant());
  }

  @ParameterizedTest
  @CsvSource({"payload = null, failed", "waited_ms = 0, done", "request, done"})
  default void restoreThatTheTableCannotMakeUpForStaysUnchecked(String cause, String status) {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    if (cause.equals("request")) {
      api().post("/payments", json("other", PAID));
    } else {
      shop().execute("update kabar_outbox set " + cause);
    }
    insert("payment", "dated", PAID.replace("}", ", \"paidAt\": \"2026-01-01T00:00:00Z\"}"));
    insert("payment", "undated", PAID);
    shop().execute("update kabar_outbox set created_at = '2026-02-15 12:00:00' where id = 3");

    assertThat(drain()).containsExactly(status, "done", "done");

    assertThat(rejectedReports("A")).isEqualTo(status.equals("failed") ? 1 : 0);
    assertThat(headers("dated").getFirst()).doesNotContain("kabar-ignore-reported-time");
    assertThat(headers("undated").getFirst()).contains("kabar-ignore-reported-time");
    assertThat(events("undated").getFirst()).contains("\"paidAt\":\"2026-02-1");
    assertThat(api().get("/shop-outbox").text("unchecked/from")).startsWith("2026-01-01");
    assertThat(api().post("/shop-outbox/accept-restore", "").status()).isEqualTo(401);
    api().post("/shop-outbox/accept-restore", "", Shop.operator());
    assertThat(recovery().unchecked()).isEmpty();
  }

  @Test
  default void rowThatWaitsForItsOrderHasBeenReadAndKeepsThatTime() {
    insert("shipment", "early", SHIPMENT);
    assertThat(drain()).containsExactly("waiting");
    assertThat(shop().texts("select warnings from kabar_outbox").getFirst()).startsWith("taken:");
    assertThat(outbox(kabar()).backlog().unread()).isEqualTo(new ShopOutbox.Unread(null, null));

    insert("payment", "A", PAID);
    insert("payment", "B", PAID);

    assertThat(outbox(kabar()).backlog().unread()).isEqualTo(new ShopOutbox.Unread(2L, 3L));
  }

  @Test
  default void recoveredCorrectionDoesNotUndoALaterRequest() {
    insert("payment", "A", PAID);
    drain();
    insert("correction", "A", correctionTo("budi"));
    drainOnAServerThatIsLost();
    api().post("/corrections", json("A", correctionTo("citra")));
    insert("shipment", "A", SHIPMENT.replace("}", ", \"customerEmail\": \"budi@example.com\"}"));

    assertThat(drain()).containsOnly("done");

    assertThat(recipients("A")).containsExactlyInAnyOrder("ani", "citra");
    assertThat(recovery().unchecked()).as("the shop corrects over HTTP").isPresent();
  }

  @Test
  default void rebuiltEventOfARowFromBeforeARestoreKeepsItsOrigin() {
    insert("payment", "lost", PAID);
    drainOnAServerThatIsLost();
    insert("payment", "new", PAID);
    shop().execute("update kabar_outbox set created_at = '2026-02-15 12:00:00' where id = 2");
    drain();

    assertThat(rebuiltEvent("lost")).contains("kabar-recovered-from");
    assertThat(rebuiltEvent("new")).contains("kabar-taken-at", "kabar-ignore-reported-time");

    UUID notInFeed = UUID.randomUUID();
    api().sql().update("insert into event_origin (event_id, headers) values (?, '{}')", notInFeed);
    api().sql().update("update event_origin set stored_at = now() - interval '46 days'");
    appliedRows().prune(0);
    assertThat(rebuiltEvent("lost")).contains("kabar-recovered-from");
    assertThat(api().sql().queryForList("select event_id from event_origin", UUID.class))
        .doesNotContain(notInFeed);
  }

  private String rebuiltEvent(String order) {
    String id =
        api()
            .sql()
            .queryForObject(
                "select id::text from outbox_event where payload ->> 'orderNumber' = ?",
                String.class,
                prefix() + order);
    return await()
        .until(
            () -> {
              api().get("/events"); // adds a page of new events to the feed
              return api().get("/events/" + id).json().path("headers");
            },
            headers -> !headers.isMissingNode())
        .toString();
  }

  @ParameterizedTest
  @CsvSource({"refused, 08001", "locked, 55P03"})
  default void recoveredRowStaysAheadOfItsRepeatAfterAFailure(String cause, String sqlState) {
    insert("email", "A", STANDALONE_EMAIL);
    drainOnAServerThatIsLost();
    insert("email", "A", STANDALONE_EMAIL);
    intercept(
        _ -> {
          throw new CannotCreateTransactionException("down", new SQLException(cause, sqlState));
        });
    reader().poll(connection());
    intercept(_ -> null);

    drain();

    assertThat(accepted()).containsExactly(1L, 2L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, Claim.BATCH_SIZE + 1})
  default void lostRowOfALockedOrderHoldsBackOnlyThatOrder(int others) throws SQLException {
    Connection late = transaction();
    insert(late, "payment", "A", PAID);
    for (int i = 0; i < others; i++) {
      insert(late, "payment", "B", PAID);
    }
    long lost = others + 2L;
    insert("payment", "A", PAID);
    insert("refund", "A", REFUND);
    drainOnAServerThatIsLost();
    late.commit();
    intercept(
        id -> {
          if (id == lost) {
            throw new CannotAcquireLockException("locked", new SQLException("locked", "55P03"));
          }
          return new Outcome.Accepted(List.of());
        });

    drain();
    assertThat(accepted()).hasSize(others).doesNotContain(1L, lost + 1);

    acceptWithoutApplying();
    shop().execute("update kabar_outbox set due_ms = 1 where status = 'waiting'");
    drain();
    assertThat(accepted()).endsWith(lost, lost + 1, 1L);
  }

  @Test
  @Tag("slow")
  default void postponedRowFollowsTheLostRowsOfItsOrderAcrossBatches() {
    insert("payment", "A", PAID);
    insertMany(49, "email", "alone", STANDALONE_EMAIL + " ".repeat(100_000));
    insert("refund", "A", REFUND);
    insert("refund", "A", REFUND);
    intercept(id -> id == 52 ? new Outcome.Early("early") : new Outcome.Accepted(List.of()));
    drainAndLoseTheServer();

    acceptWithoutApplying();
    drain();

    assertThat(accepted()).containsSubsequence(1L, 51L, 52L);
  }

  @Test
  default void idleHousekeepingWritesNothingButNoticesALostServer() {
    var lost =
        new LostRows(
            recovery(), appliedRows(), reports(), erasures(kabar()), changes(), settings(kabar()));
    String version = "select xmin::text from row_comparison";
    lost.recover(connection(), Set.of());
    String before = api().sql().queryForObject(version, String.class);

    lost.confirm(connection());

    assertThat(api().sql().queryForObject(version, String.class)).isEqualTo(before);
    drainOnAServerThatIsLost();
    drain();
    assertThatThrownBy(() -> lost.confirm(connection())).isInstanceOf(KabarUnavailable.class);
  }

  @Test
  default void newInstallationFailsNoOldRow() {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    shop().execute("update kabar_outbox set payload = null");
    api().sql().update("update row_comparison set compared_ms = null");

    assertThat(drain()).containsExactly("done");
  }

  @Test
  default void markIsCommittedBeforeEachAttemptAndRemovedIfTheFirstIsRejected() {
    insert("payment", "A", PAID);
    List<String> committed = new CopyOnWriteArrayList<>();
    intercept(
        _ -> {
          committed.addAll(column("warnings"));
          return committed.size() == 1 ? new Outcome.Rejected("failed") : null;
        });
    drain();
    assertThat(column("warnings")).containsOnlyNulls();
    outbox().retryAll();

    assertThat(drain()).containsExactly("done");
    assertThat(committed).hasSize(2).allMatch(mark -> mark.startsWith("taken:"));
    assertThat(headers("A").getFirst())
        .contains(
            Instant.ofEpochMilli(requireNonNull(Taken.parse(committed.getLast())).at()).toString());
    assertThat(column("warnings")).containsOnlyNulls();
  }

  @ParameterizedTest
  @ValueSource(strings = {"taken:1000", "lost:1000", "lost:99999999999999"})
  default void rejectedRowKeepsItsMarkIfALostServerMayHaveAppliedIt(String mark) {
    insert("payment", "A", PAID);
    shop().execute("update kabar_outbox set warnings = '" + mark + "'");
    intercept(_ -> new Outcome.Rejected("failed"));

    assertThat(drain()).containsExactly("failed");

    assertThat(column("warnings")).containsExactly(mark);
  }

  @Test
  default void recoveredRowIsDatedByKabarsClockIfTheShopsIsAhead() {
    insert("payment", "A", PAID);
    drainOnAServerThatIsLost();
    RecoveryState behind = Mockito.spy(recovery());
    Instant kabarsTime = Instant.now().minus(Duration.ofHours(2));
    Mockito.doReturn(kabarsTime.toEpochMilli()).when(behind).now();
    use(reader(settings(kabar()), behind, workers()));

    drain();

    JsonNode headers = JsonMapper.shared().readTree(headers("A").getFirst());
    assertThat(Instant.parse(headers.path("kabar-recovered-from").asString()))
        .isBeforeOrEqualTo(kabarsTime);
  }

  @Test
  default void recoveredRowHasATimeOfTakingOnlyIfItsCreationIsPlausible() {
    insert("payment", "utc", PAID);
    insert("payment", "local", PAID);
    shop()
        .execute(
            "update kabar_outbox set created_at = created_at + interval '7' hour where id = 2");
    drainOnAServerThatIsLost();

    drain();

    assertThat(headers("utc").getFirst()).contains("kabar-recovered-from", "kabar-taken-at");
    assertThat(headers("local").getFirst())
        .contains("kabar-recovered-from")
        .doesNotContain("kabar-taken-at");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  default void unfinishedRowsOfARestoredShopMayHaveBeenMailed(boolean inDoubt) {
    insert("payment", "failed", PAID);
    intercept(_ -> new Outcome.Rejected("failed"));
    drain();
    drainOnAServerThatIsLost();
    insert("payment", "unread", PAID);
    if (inDoubt) {
      api().sql().execute("select declare_shop_restore()");
    } else {
      api().post("/payments", json("other", PAID));
    }

    drain();
    insert("payment", "later", PAID);
    outbox().retryAll();

    assertThat(drain()).containsOnly("done");
    assertThat(List.of("failed", "unread"))
        .allMatch(order -> headers(order).getFirst().contains("kabar-recovered-from") == inDoubt);
    assertThat(headers("later").getFirst()).doesNotContain("kabar-recovered-from");
    assertThat(recovery().unchecked()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  default void oldRestoreStaysUncheckedOnlyIfItWasSoWithin45Days(boolean unchecked) {
    drainOnAServerThatIsLost();
    drain();
    api()
        .sql()
        .update("update outbox_audit set at = at - interval '46 days' where action = 'restore'");
    api().sql().update("update row_comparison set older_version_at = null");
    if (unchecked) {
      recovery().recordUntracedReport();
    }

    appliedRows().prune(0);
    recovery().recordUntracedReport();

    assertThat(recovery().unchecked().isPresent()).isEqualTo(unchecked);
  }

  private List<String> headers(String order) {
    return api()
        .sql()
        .queryForList(
            "select headers::text from outbox_event where payload ->> 'orderNumber' = ? order by position",
            String.class,
            prefix() + order);
  }
}
