package id.kabar.orders.shopoutbox.reading;

import static id.kabar.orders.shopoutbox.reading.ShopOutboxContract.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.orders.intake.recovery.RowOutcomeSql;
import id.kabar.orders.shopoutbox.RowOutcomes;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailAttention;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailOutcome;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The column {@code outcome}, in which the shop reads what became of each email. */
interface OutcomeContract extends ShopOutboxSteps {

  @Test
  default void eachRowGetsTheOutcomeOfItsOwnEvent() {
    insert("payment", "A", PAID);
    insert("refund", "A", REFUND);
    insert("email", "A", ORDER_EMAIL);
    insert("correction", "A", correctionTo("citra"));
    insert("payment", "A", PAID);
    drain();
    String paid = eventId("A", "OrderPaid");
    String requested = eventId("A", "EmailRequested");
    RowOutcomes outcomes = outcomes(kabar());

    outcomes.add(List.of(new EmailOutcome(paid, "sent"), new EmailOutcome(requested, "erased")));
    outcomes.write();
    assertThat(column("outcome"))
        .containsExactly("sent " + paid, null, "erased " + requested, null, "sent " + paid);

    finish(outcomes, paid, "failed");
    insert("payment", "A", PAID);
    drain();
    outcomes.write();
    shop().execute("update kabar_outbox set outcome = 'sent by hand' where id = 2");
    RowOutcomes.OutcomePage page = outcomes.page(0);
    assertThat(page.outcomes())
        .extracting(it -> it.outcome() + " " + it.eventId())
        .containsExactly(
            "failed " + paid, "erased " + requested, "failed " + paid, "failed " + paid);
    assertThat(outcomes.page(page.next()))
        .isEqualTo(new RowOutcomes.OutcomePage(List.of(), List.of(), null));
  }

  @Test
  default void outcomeWaitsForALockedRowAndForAnUnavailableShop() throws SQLException {
    insert("payment", "A", PAID);
    insert("payment", "B", PAID);
    drain();
    RowOutcomes unreachable = outcomes(new Database(kabar().jdbcUrl(), kabar().user(), "outdated"));
    unreachable.add(
        List.of(
            new EmailOutcome(eventId("A", "OrderPaid"), "sent"),
            new EmailOutcome(eventId("B", "OrderPaid"), "discarded")));
    assertThatThrownBy(unreachable::write)
        .isInstanceOfSatisfying(
            ShopOutbox.Unavailable.class, failure -> assertThat(failure.isOutage()).isTrue());
    assertThatThrownBy(() -> unreachable.page(0)).isInstanceOf(ShopOutbox.Unavailable.class);
    Connection batch = transaction();
    batch.createStatement().execute("update kabar_outbox set warnings = 'held' where id = 1");

    outcomes(kabar()).write();
    assertThat(column("left(outcome, 4)")).containsExactly(null, "disc");

    batch.commit();
    assertThat(outcomes(kabar()).page(0).outcomes())
        .extracting(EmailOutcome::outcome)
        .containsExactly("sent", "discarded");
  }

  @Test
  default void rejectedOutcomeDelaysNoOtherRowAndFailsTheTaskUntilItIsWritten() {
    List.of("A", "B", "C", "A").forEach(order -> insert("payment", order, PAID));
    drain();
    List<String> events = Stream.of("A", "B", "C").map(it -> eventId(it, "OrderPaid")).toList();
    shop().execute("update kabar_outbox set error = 'frozen' where id = 1");
    administer(
        "alter table kabar_outbox add constraint own check (error is null or outcome is null)");
    RowOutcomes outcomes = outcomes(kabar());
    outcomes.add(events.stream().limit(2).map(it -> new EmailOutcome(it, "sent")).toList());

    assertRejected(outcomes);
    assertThat(column("left(outcome, 4)")).containsExactly(null, "sent", null, "sent");

    outcomes.addAttention(List.of(new EmailAttention(events.get(2), "REJECTED")));
    assertRejected(outcomes);
    assertThat(column("left(outcome, 4)")).containsExactly(null, "sent", "atte", "sent");
    assertRejected(outcomes(kabar())); // as on another instance

    administer("alter table kabar_outbox drop constraint own");
    outcomes.write();
    assertThat(column("left(outcome, 4)")).containsExactly("sent", "sent", "atte", "sent");
  }

  @Test
  default void recoveryReadsAnOutcomeThatItsRowRejects() {
    List.of("A", "B").forEach(order -> insert("payment", order, PAID));
    drain();
    RowOutcomes outcomes = outcomes(kabar());
    needAttention(outcomes, eventId("A", "OrderPaid"), "REJECTED");
    rejectUpdatesOfTheFirstRow();
    List<EmailOutcome> sent =
        Stream.of("A", "B").map(it -> new EmailOutcome(eventId(it, "OrderPaid"), "sent")).toList();
    outcomes.add(sent);

    RowOutcomes.OutcomePage page = outcomes.page(0);

    assertThat(page).isEqualTo(new RowOutcomes.OutcomePage(sent, List.of(), 2L));
    assertThat(column("left(outcome, 4)")).containsExactly("atte", "sent");
  }

  @Test
  default void wholeBatchOfRejectedOutcomesDelaysNoOtherRowAndOneIsRetriedPerRun() {
    insert("payment", "A", PAID);
    insert("payment", "B", PAID);
    drain();
    rejectUpdatesOfTheFirstRow();
    RowOutcomes outcomes = outcomes(kabar());
    outcomes.add(List.of(new EmailOutcome(eventId("A", "OrderPaid"), "sent")));
    assertRejected(outcomes);
    api()
        .sql()
        .update(
            """
            insert into row_outcome (event_id, row_keys, outcome, due, changed_at)
            select gen_random_uuid(), row_keys, outcome, due, changed_at
            from row_outcome, generate_series(1, ?) where due
            """,
            RowOutcomeSql.BATCH);
    String versions = "select concat(event_id, changed_at) from row_outcome where due";
    List<String> before = api().sql().queryForList(versions, String.class);
    outcomes.addAttention(List.of(new EmailAttention(eventId("B", "OrderPaid"), "REJECTED")));

    assertRejected(outcomes);

    assertThat(column("left(outcome, 4)")).containsExactly(null, "atte");
    assertThat(api().sql().queryForList(versions, String.class))
        .hasSameSizeAs(before)
        .filteredOn(version -> !before.contains(version))
        .hasSize(1);
  }

  /** On PostgreSQL, it fails only at the commit. */
  private void rejectUpdatesOfTheFirstRow() {
    closing(() -> api().sql().execute("delete from row_outcome where due"));
    administer(
        script().equals("mysql.sql")
            ? """
                  delimiter //
                  create trigger own before update on kabar_outbox
                  for each row if old.id = 1 then signal sqlstate '45000'; end if //
                  """
            : """
                  create or replace function reject() returns trigger language plpgsql as 'begin raise exception ''no''; end';
                  create constraint trigger own after update on kabar_outbox initially deferred
                  for each row when (old.id = 1) execute function reject()
                  """);
  }

  private static void assertRejected(RowOutcomes outcomes) {
    assertThatThrownBy(outcomes::write)
        .isInstanceOfSatisfying(
            ShopOutbox.Unavailable.class,
            failure -> {
              assertThat(failure.isOutage()).isFalse();
              assertThat(failure.summary()).contains("SQL state");
            });
  }

  @Test
  default void outcomeSkipsARowThatHasReusedTheId() {
    insert("payment", "A", PAID);
    drain();
    shop().execute("update kabar_outbox set created_at = '2026-01-01 00:00:00'");

    finish(outcomes(kabar()), eventId("A", "OrderPaid"), "sent");

    assertThat(column("outcome")).containsOnlyNulls();
    assertThat(api().sql().queryForList("select 1 from row_outcome where due")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"5c86e2f", "20ffe7b"})
  default void releasedTableWorksAndGainsOutcomesWithTheStatementOfDoctor(String release)
      throws IOException {
    administer("drop table kabar_outbox");
    shop()
        .execute(
            Files.readString(Path.of("src/test/resources/released", release + "-" + script())));
    administer("grant select, update, delete on kabar_outbox to " + kabar().user());
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("done");
    RowOutcomes outcomes =
        new RowOutcomes(outbox(), JdbcClient.create(api().sql()), settings(kabar()));
    finish(outcomes, eventId("A", "OrderPaid"), "sent");
    assertThat(outcomes.page(0).next()).isNull();
    assertThat(outbox().backlog().problem()).isNull();
    assertThat(outbox().keepsOutcomes()).isFalse();

    shop().execute(doctor(kabar()).toString().replaceFirst("(?s).*(alter table [\\w ]+).*", "$1"));
    outcomes.write();
    assertThat(column("outcome")).as("an idle shop is not queried").containsOnlyNulls();

    finish(outcomes, UUID.randomUUID().toString(), "sent");
    assertThat(column("outcome")).containsExactly("sent " + eventId("A", "OrderPaid"));
    assertThat(outbox().keepsOutcomes()).isTrue();
  }

  /** 9aaf265 has the same table. */
  @Test
  default void tableOf33e5667WorksAndKeepsOutcomes() throws IOException {
    administer("drop table kabar_outbox");
    shop().execute(Files.readString(Path.of("src/test/resources/released", "33e5667-" + script())));
    administer("grant select, insert, update, delete on kabar_outbox to " + kabar().user());
    insert("payment", "A", PAID);
    assertThat(drain()).containsExactly("done");

    finish(outcomes(kabar()), eventId("A", "OrderPaid"), "sent");

    assertThat(column("outcome")).containsExactly("sent " + eventId("A", "OrderPaid"));
  }

  @Test
  default void attentionIsWrittenToEachRowUntilItIsClearedOrTheEmailIsFinished() {
    insert("payment", "A", PAID);
    drain();
    String event = eventId("A", "OrderPaid");
    String longest = "X".repeat(50);
    RowOutcomes outcomes = outcomes(kabar());

    needAttention(outcomes, event, "REJECTED");
    insert("payment", "A", PAID);
    drain();
    outcomes.write();
    assertThat(column("outcome")).hasSize(2).containsOnly("attention " + event + " REJECTED");

    outcomes.addAttention(List.of(new EmailAttention(event, longest)));
    assertThat(api().sql().queryForList("select 1 from row_outcome where due"))
        .as("the outcomes of finished emails")
        .isEmpty();
    assertThat(outcomes.page(0).attention()).containsOnly(new EmailAttention(event, longest));
    assertThat(outcomes.page(0).outcomes()).isEmpty();

    needAttention(outcomes, event, null);
    assertThat(column("outcome")).containsOnlyNulls();

    needAttention(outcomes, event, "REJECTED");
    outcomes.add(List.of(new EmailOutcome(event, "sent")));
    needAttention(outcomes, event, "OUTCOME_UNKNOWN");
    assertThat(column("outcome")).containsOnly("sent " + event);
    assertThat(api().sql().queryForList("select 1 from row_outcome where due or attention_due"))
        .isEmpty();
  }

  @Test
  default void attentionReplacesNoOutcomeThatOnlyTheRowHas() {
    insert("payment", "A", PAID);
    drain();
    String event = eventId("A", "OrderPaid");
    RowOutcomes outcomes = outcomes(kabar());

    for (String word : List.of("sent ", "failed ", "discarded ", "erased ")) {
      shop().execute("update kabar_outbox set outcome = '" + word + event + "'");
      needAttention(outcomes, event, "REJECTED");
      needAttention(outcomes, event, null);

      assertThat(column("outcome")).containsExactly(word + event);
    }
  }

  @Test
  default void queriesOfTheManualFindSentEmailsAndThoseThatNeedAttentionOrAreLate()
      throws IOException {
    List<String> finished = List.of("sent", "failed", "discarded", "erased");
    finished.forEach(key -> insert("email", key, STANDALONE_EMAIL));
    insert("email", "5-refused", STANDALONE_EMAIL);
    insert("email", "6-invalid", STANDALONE_EMAIL.replace("@", ""));
    insert("email", "7-queued", STANDALONE_EMAIL);
    insert("email", "8-without-order", ORDER_EMAIL);
    insert("email", "9-blanked", STANDALONE_EMAIL);
    insert("payment", "10", PAID);
    shop()
        .execute(
            "update kabar_outbox set status = 'done', error = 'erased', payload = null where id = 9");
    shop().execute("update kabar_outbox set created_at = created_at - interval '6' minute");
    insert("email", "11-new", STANDALONE_EMAIL);
    drain();
    RowOutcomes outcomes = outcomes(kabar());
    finished.forEach(key -> finish(outcomes, eventOfEmail(key), key));
    needAttention(outcomes, eventOfEmail("5-refused"), "REJECTED");

    List<String> queries =
        Pattern.compile("```sql\n(select [^;]+);")
            .matcher(Files.readString(Path.of("../docs/reference/shop-outbox.md")))
            .results()
            .map(it -> it.group(1))
            .map(it -> script().equals("mysql.sql") ? it.replace("now()", "utc_timestamp()") : it)
            .toList();

    assertThat(queries).hasSize(4);
    assertThat(column("id"))
        .filteredOn(id -> firstColumn(queries.get(0).replace("?", id)).contains("sent"))
        .containsExactly("1");
    assertThat(firstColumn(queries.get(1))).containsExactlyInAnyOrder("2", "5", "6");
    assertThat(firstColumn(queries.get(2))).containsExactlyInAnyOrder("7", "8");

    String stalled = "select 1 from (%s) result where stalled".formatted(queries.get(3));
    insert("email", "12-queued", STANDALONE_EMAIL);
    drain();
    assertThat(firstColumn(stalled)).isEmpty();
    shop().execute("update kabar_outbox set created_at = created_at - interval '16' minute");
    assertThat(firstColumn(stalled)).hasSize(1);
  }

  private List<String> firstColumn(String query) {
    return connection()
        .inTransaction(_ -> connection().sql(query).query((row, _) -> row.getString(1)).list());
  }

  private String eventOfEmail(String key) {
    return api().get("/emails?key=" + prefix() + key).text("emails/0/eventId");
  }

  private static void needAttention(RowOutcomes outcomes, String event, @Nullable String reason) {
    outcomes.addAttention(List.of(new EmailAttention(event, reason)));
    outcomes.write();
  }
}
