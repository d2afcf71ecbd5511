package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.orders.shopoutbox.ShopOutbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Adds the tables whose ids may not identify their rows, or that lack an index, and their repair.
 */
abstract class LostKeyContract extends ShopOutboxContract {

  private static final String RUNBOOK = "lost-key.md";
  private static final String WHOLE_ROW = "concat_ws('|', id, status, payload, warnings, outcome)";

  @Test
  void lostKeyStopsARunningReaderUntilTheRepair() throws IOException {
    administer("revoke insert on kabar_outbox from " + kabar.user());
    insert("payment", "A", PAID);
    reader.start();
    await().until(() -> column("status").equals(List.of("done")));
    var health = new ShopOutboxHealth(settings(kabar), reader.loop());

    loseNumbering();
    loseKey();
    insert("payment", "B", PAID);
    insert("payment", "C", PAID);

    await().until(() -> health.health().getStatus().getCode().equals("KEY_LOST"));
    assertIsReported();
    assertThat(column("status")).containsExactly("waiting", "waiting", "done");
    assertThat(events("B")).isEmpty();

    repair();
    insert("payment", "D", PAID);

    await().until(() -> column("status").stream().allMatch("done"::equals));
    assertThat(List.of("A", "B", "C", "D")).allMatch(order -> events(order).size() == 1);
    assertThat(outbox.backlog().problem()).isNull();
    await().until(() -> reader.fault().isEmpty());
  }

  @Test
  void lostKeyIsReportedButDelaysNoRowWithItsOwnId() throws IOException {
    insert("payment", "A", PAID);
    loseKey();

    assertThat(drain()).containsExactly("done");
    assertIsReported();

    repair();
    assertThat(doctor(kabar).toString()).contains("is usable");
  }

  @Test
  void idsOfTheApplicationCauseOnlyAWarning() {
    removeNumbering();
    insertAt(1, 1, "payment", PAID);
    drain();

    requestErasure();
    reader.housekeeping().prune(connection);
    reader.housekeeping().writeChanges(connection);
    insertAt(2, 2, "refund", REFUND);

    assertThat(drain()).containsExactly("done", "done");
    assertThat(outbox.backlog().problem()).isNull();
    assertThat(
            api.sql()
                .queryForObject(
                    "select changes_kept_since is null from row_comparison", Boolean.class))
        .as("a restore does not rely on the table's corrections")
        .isTrue();
    assertThat(doctor(kabar))
        .singleElement()
        .matches(it -> it.severity() == Severity.WARNING)
        .asString()
        .contains("a restore loses", "do not repair", RUNBOOK)
        .doesNotContain("grant insert");
  }

  @Test
  void idsOfTheApplicationWorkAgainAfterARepairIsUndone() throws IOException {
    removeNumbering();
    insertAt(1, 1, "payment", PAID);
    repair();
    drain();
    requestErasure();
    reader.housekeeping().writeChanges(connection);
    assertThatThrownBy(() -> insertAt(2, 2, "refund", REFUND)).hasStackTraceContaining("uplicate");
    int written = column("id").size();

    removeNumbering();
    requestErasure();
    reader.housekeeping().writeChanges(connection);
    long highest = Long.parseLong(shop.texts("select max(id) from kabar_outbox").getFirst());
    insertAt(highest + 1, 2, "refund", REFUND);

    assertThat(drain()).hasSize(written + 1).containsOnly("done");
    assertThat(outbox.backlog().problem()).isNull();
  }

  /** The key rejects every further row of the shop. */
  @Test
  void lostNumberingIsAnErrorOnceARowHasNoId() throws IOException {
    loseNumbering();
    insert("payment", "A", PAID);

    assertIsReported();
    assertThat(outbox.backlog().problem()).contains("application assigns");

    repair();
    assertThat(drain()).containsExactly("done");
    assertThat(doctor(kabar).toString()).contains("is usable");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "null", "1"})
  void lostKeyStopsANewReader(String id) throws IOException {
    insert("payment", "A", PAID);
    loseNumbering();
    loseKey();
    alter("alter id drop not null, alter id set default " + id, "modify id bigint default " + id);
    insert("payment", "B", PAID);

    assertThatThrownBy(this::drain).hasMessageContaining(RUNBOOK);
    assertThat(erase(kabar, false).pending()).contains(RUNBOOK);
    assertThat(column("payload")).doesNotContainNull();
    assertIsReported();

    repair();
    assertThat(column("concat(id, payload)"))
        .containsExactly(1 + json("A", PAID), 2 + json("B", PAID));
  }

  /** Each connection has just found the table intact. */
  @ParameterizedTest
  @ValueSource(strings = {"mark", "outcome", "prune", "retry"})
  void lostKeyLetsNoWriteHitAnotherRow(String write) {
    insert("payment", "A", PAID);
    drain();
    var outcomes = outcomes(kabar);
    outcomes.page(0);
    insert("payment", "B", PAID);
    loseKey();
    loseNumbering();
    String status =
        switch (write) {
          case "mark" -> "waiting";
          case "retry" -> "failed";
          default -> "done";
        };
    shop.execute(
        "update kabar_outbox set id = 1, due_ms = 0, status = '%s', created_at = '%s'"
            .formatted(status, column("concat(created_at)").getFirst()));
    List<String> before = column(WHOLE_ROW);

    assertThatThrownBy(
            () -> {
              switch (write) {
                case "mark" -> drain();
                case "outcome" -> finish(outcomes, eventId("A", "OrderPaid"), "sent");
                case "prune" -> Pruner.prune(connection, Duration.ZERO, expiredAddresses());
                default -> connection.inTransaction(_ -> ShopOutbox.retry(connection, 1, "{}"));
              }
            })
        .hasMessageContaining(RUNBOOK);

    assertThat(column(WHOLE_ROW)).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void lostKeyPostponesKabarsOwnRows() throws IOException {
    drain();
    loseNumbering();
    requestErasure();

    reader.housekeeping().writeChanges(connection);
    assertThat(column("type")).isEmpty();

    repair();
    reader.housekeeping().writeChanges(connection);
    assertThat(column("type")).contains("kabar-erasure");
  }

  @Test
  void lostKeyRepairKeepsIdsAndRanksTheOtherRowsByAge() throws IOException {
    List<String> indexes = indexes();
    loseNumbering();
    loseKey();
    for (String index : List.of("due", "order", "reference", "correction")) {
      shop.execute("drop index kabar_outbox_" + index + (isPostgres() ? "" : " on kabar_outbox"));
    }
    insertAt(0, 5, "correction", correctionTo("newest"));
    insertAt(7, 4, "correction", correctionTo("newer"));
    insertAt(0, 3, "correction", correctionTo("older"));
    insertAt(7, 2, "payment", PAID);
    insertAt(7, 2, "payment", PAID);
    insertAt(3, 1, "correction", correctionTo("oldest"));

    repair();
    repair();

    assertThat(column("concat(id, '@', extract(minute from created_at))"))
        .containsExactly("3@1", "7@2", "8@2", "9@3", "10@4", "11@5");
    assertThat(column("error")).containsExactly(null, null, "copy", null, null, null);
    assertThat(indexes()).isEqualTo(indexes);
    assertThat(drain()).containsOnly("done");
    assertThat(recipients("A")).containsExactly("newest");
  }

  @Test
  void lostKeyRepairSendsWhatAnOlderVersionOnlyMarkedDone() throws IOException {
    insert("payment", "mailed", PAID);
    insert("email", "mailed", "{\"kind\": \"notice\", \"key\": \"#\", \"orderNumber\": \"#\"}");
    drain();
    loseNumbering();
    loseKey();
    insert("payment", "skipped", PAID);
    insert("kabar-correction", "own", "{}");
    shop.execute("insert into kabar_outbox (type) values ('payment')");
    shop.execute(
        "update kabar_outbox set id = 0, status = 'done', order_number = 'other', due_ms = 9, waited_ms = 1");

    repair();

    assertThat(drain()).containsExactly("done", "done", "done", "done", "failed");
    assertThat(events("mailed")).hasSize(2);
    assertThat(events("skipped")).hasSize(1);
    assertThat(column("error").getLast()).contains("may be unsent");
  }

  @Test
  void lostKeyRepairSkipsWhatWordPressHasSent() throws IOException {
    assumeThat(isPostgres()).as("WordPress needs MySQL or MariaDB").isFalse();
    String email = "{\"kind\":\"wc-new_order\",\"to\":\"ani@example.com\",\"key\":\"#\"}";
    insert("email", "before", email);
    loseNumbering();
    loseKey();
    insert("email", "after", email);

    repair();

    assertThat(column("concat_ws(' ', status, error)"))
        .containsExactly("waiting", "done left to WordPress");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unique (id)", "primary key (id, created_at)", "view"})
  void lostKeyIsNotReportedForAnotherSafeLayout(String layout) {
    if (layout.equals("view")) {
      administer(
          "alter table kabar_outbox rename to behind; create view kabar_outbox as select * from behind");
      closing(() -> administer("drop view kabar_outbox; drop table behind"));
      administer("grant select, insert, update, delete on kabar_outbox to " + kabar.user());
    } else {
      alter("drop constraint kabar_outbox_pkey, add " + layout, "drop primary key, add " + layout);
    }
    insert("payment", "A", PAID);

    assertThat(drain()).containsExactly("done");
    assertThat(doctor(kabar).toString()).contains("is usable");
  }

  @Test
  void lostKeyIsReportedIfAWiderKeyAdmitsARepeatedId() {
    String key = ", add primary key (id, created_at)";
    alter(
        "alter id set generated by default, drop constraint kabar_outbox_pkey" + key,
        "drop primary key" + key);
    insertAt(1, 1, "payment", PAID);
    insertAt(1, 2, "refund", REFUND);

    assertIsReported();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other            | status, due_ms, id            | true  | true
          other            | status, due_ms, id, waited_ms | true  | true
          other            | status, due_ms desc, id desc  | true  | true
          other            | status, due_ms                | false | true
          other            | status, due_ms desc, id       | false | false
          other            | status, due_ms, waited_ms     | false | false
          other            | due_ms, status, id            | false | false
          kabar_outbox_due | status                        | false | false
          """)
  void dueIndexIsRecognizedByItsColumns(
      String name, String columns, boolean onPostgres, boolean onInnoDb) {
    shop.execute("drop index kabar_outbox_due" + (isPostgres() ? "" : " on kabar_outbox"));
    shop.execute("create index %s on kabar_outbox (%s)".formatted(name, columns));

    if (!(isPostgres() ? onPostgres : onInnoDb)) {
      assertThat(createDueIndexAsAdvised().contains("concurrently")).isEqualTo(isPostgres());
    }
    assertThat(doctor(kabar).toString()).contains("is usable");
  }

  /** Returns the statement. */
  String createDueIndexAsAdvised() {
    List<Finding> findings = doctor(kabar);
    assertThat(findings).extracting(Finding::severity).containsExactly(Severity.WARNING);
    String statement =
        findings.toString().replaceFirst(".*kabar_outbox_due.* run: (.*id\\)).*", "$1");
    shop.execute(statement);
    assertThat(doctor(kabar).toString()).contains("is usable");
    return statement;
  }

  private void assertIsReported() {
    assertThat(outbox.backlog().problem()).contains("primary key", "repair-" + script(), RUNBOOK);
    assertThat(doctor(kabar))
        .anyMatch(it -> it.severity() == Severity.ERROR && it.toString().contains(RUNBOOK));
  }

  /** MySQL requires some index on a column with AUTO_INCREMENT. */
  private void loseKey() {
    alter("drop constraint kabar_outbox_pkey", "drop primary key, add index plain (id)");
  }

  /** The default has the effect of WordPress's lenient SQL mode. */
  private void loseNumbering() {
    alter("alter id drop identity, alter id set default 0", "modify id bigint not null default 0");
  }

  private void removeNumbering() {
    alter("alter id drop identity", "modify id bigint not null");
  }

  private void requestErasure() {
    api.sql()
        .update(
            "insert into shop_change (id, type, payload) values (gen_random_uuid(), 'kabar-erasure', '{}')");
    closing(() -> api.sql().update("delete from shop_change"));
  }

  private void alter(String postgres, String mysql) {
    shop.execute("alter table kabar_outbox " + (isPostgres() ? postgres : mysql));
  }

  private void insertAt(long id, int minute, String type, String template) {
    shop.execute(
        "insert into kabar_outbox (id, created_at, type, payload) values (%d, '2026-01-01 00:0%d:00', '%s', '%s')"
            .formatted(id, minute, type, json("A", template)));
  }

  private void repair() throws IOException {
    administer(Files.readString(Path.of("../examples/sql/repair-" + script())));
  }

  private List<String> indexes() {
    return shop.texts(
        isPostgres()
            ? "select indexdef from pg_indexes where tablename = 'kabar_outbox' order by 1"
            : """
            select concat_ws(' ', index_name, seq_in_index, column_name, sub_part) from information_schema.statistics
            where table_name = 'kabar_outbox' and index_name <> 'plain' order by 1
            """);
  }

  private boolean isPostgres() {
    return script().equals("postgresql.sql");
  }
}
