package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** databases/restore.sh, run by a role that can create neither its database nor its schema. */
@Tag("slow")
class RestoreScriptIT {

  private static final String SCHEMA =
      """
      create table flyway_schema_history as select '1' as version, 'V1__outbox.sql' as script;
      create table note (id int generated always as identity primary key, text text);
      create function notes() returns bigint return (select count(*) from note);
      create function unchanged() returns trigger language plpgsql as 'begin return new; end';
      create trigger unchanged before insert on note for each row execute function unchanged();
      grant select on note to outbox_relay;
      insert into note (text) values ('before the backup');
      """;

  private static final String NOTIFICATIONS =
      """
      create table ledger_checkpoint as select 'verified' as server;
      create table provider_audit (at timestamptz default now(), operator text not null, manual text, reason text not null);
      create table provider as
      select 'AUTOMATIC' as manual, now() as manual_since, 'ani' as manual_by, 'test' as manual_reason;
      """;

  @TempDir private Path folder;
  private Database orders;
  private Path dump;

  @BeforeEach
  void backUpAndWriteMore() {
    ExternalProgram.requirePostgresClient();
    orders = fresh();
    orders.execute(SCHEMA);
    dump = dump(orders);
    orders.execute("insert into note (text) values ('after the backup')");
  }

  @Test
  void undoesLaterWritesAndMigrations() {
    orders.execute(
        """
        create type mood as enum ('happy');
        create table later (note int references note, mood mood);
        create view later_notes as select notes() from later;
        create table "Safety copy" as table note;
        """);

    Programs.Result restore = restore(orders, dump);

    assertRestored(orders, restore);
    assertThat(restore.text())
        .contains("not in the dump: public.\"Safety copy\", public.later, public.later_notes\n");
    assertThat(orders.texts("select concat(to_regclass('later'), to_regtype('mood'))"))
        .containsExactly("");
  }

  @Test
  void fillsANewDatabase() {
    Database empty = fresh();

    assertRestored(empty, restore(empty, dump));
  }

  @Test
  void aSuperuserRestoresTheTablesForTheirOwner() {
    assertRestored(orders, restore(superuser(), dump));
  }

  @ParameterizedTest
  @CsvSource({"--declare, restored", "--moved, moved"})
  void declaresTheRestoreInTheSameTransaction(String option, String server) {
    assertRejected(restore(orders, dump, option), "ledger_checkpoint");

    orders.execute("create table ledger_checkpoint as select 'verified' as server");
    Programs.Result restore = restore(orders, dump(orders), option);

    assertThat(restore.code()).as(restore.text()).isZero();
    assertThat(orders.texts("table ledger_checkpoint")).containsExactly(server);
  }

  @ParameterizedTest
  @CsvSource({
    "'', PAUSED the restore of notifications",
    "--pause, PAUSED the restore of notifications",
    "--declare, PAUSED the restore of notifications",
    "--moved, AUTOMATIC ani",
    "--moved --pause, PAUSED the restore of notifications"
  })
  void pausesSendingInTheSameTransactionExceptAfterAMove(String options, String expected) {
    orders.execute(NOTIFICATIONS);

    Programs.Result restore =
        restore(orders, dump(orders), options.isEmpty() ? new String[0] : options.split(" "));

    assertThat(restore.code()).as(restore.text()).isZero();
    assertThat(orders.texts("select manual || ' ' || manual_by from provider"))
        .containsExactly(expected);
    assertThat(restore.text().contains("Sending is paused"))
        .isEqualTo(expected.startsWith("PAUSED"));
  }

  /** The reason "restore" and the name of a restore mark the pauses that the commands end. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FORCED,ani,test                 | FORCED,dewi,test                | the restore of noon,.*--continue`
          PAUSED,ani,test                 | AUTOMATIC,dewi,test             | ani,test
          AUTOMATIC,ani,test              | PAUSED,dewi,loop                | dewi,loop
          AUTOMATIC,ani,test              | PAUSED                          | an operator,
          AUTOMATIC,ani,test              | PAUSED,dewi,restore             | dewi,restore
          PAUSED,ani,test                 | PAUSED,dewi,restore             | ani,test
          PAUSED,ani,restore              | PAUSED,dewi,loop                | dewi,loop
          PAUSED,the restore of dawn,test | PAUSED,dewi,loop                | dewi,loop
          PAUSED,the restore of dawn,test | AUTOMATIC,dewi,test             | the restore of noon,.*
          AUTOMATIC,ani,test              | PAUSED,the restore of dawn,test | the restore of noon,.*
          """)
  void keepsThePauseOfAnOperatorButNotOfAnotherRestore(String saved, String current, String kept) {
    orders.execute(NOTIFICATIONS);
    command(saved);
    Path backup = dump(orders);
    command(current);

    Programs.Result restore = restore(orders, backup, "--declare", "--backup=noon");

    assertThat(restore.code()).as(restore.text()).isZero();
    assertThat(
            orders.texts("select concat_ws(',', manual, manual_by, manual_reason) from provider"))
        .singleElement()
        .asString()
        .matches("PAUSED," + kept);
  }

  private void command(String values) {
    orders.execute(
        "update provider set (manual, manual_by, manual_reason) = (select v[1], v[2], v[3] from string_to_array('%s', ',') v)"
            .formatted(values));
  }

  @Test
  void replacesADatabaseWhosePauseIsUnreadable() {
    orders.execute(NOTIFICATIONS);
    Path backup = dump(orders);
    orders.execute("alter table provider drop manual_by");

    Programs.Result restore = restore(orders, backup, "--pause");

    assertThat(restore.code()).as(restore.text()).isZero();
    assertThat(restore.text()).contains("Cannot read whether an operator has paused");
    assertThat(orders.texts("select manual from provider")).containsExactly("PAUSED");
  }

  @Test
  void onlyTheRestoreOfAServerKeepsAPauseOfTheRelays() {
    assertRejected(restore(orders, dump, "--pause"), "--pause is for the notifications database");
    orders.execute(
        """
        alter table flyway_schema_history add installed_on timestamp default now();
        create table orders (created_at timestamptz);
        create table outbox_audit (at timestamptz default clock_timestamp(), operator text, action text, selected text, count int, reason text);
        create table outbox_bucket as select generate_series(0, 1) as bucket, null::timestamptz as paused_at;
        """);
    Path backup = dump(orders);
    String paused =
        "select concat_ws(' ', operator, reason, count) from outbox_bucket, outbox_audit where paused_at is not null and action = 'pause'";
    assertThat(restore(orders, backup, "--backup=noon").code()).isZero();
    assertThat(orders.texts(paused)).isEmpty();
    orders.execute(
        """
        update outbox_bucket set paused_at = now();
        insert into outbox_audit (operator, action, reason) values ('ani', 'pause', 'earlier'), ('dewi', 'pause', 'loop');
        """);

    assertThat(restore(orders, backup, "--backup=noon").text()).contains("kabar outbox resume");
    assertThat(orders.texts(paused)).containsExactly("dewi loop 2", "dewi loop 2");

    assertThat(restore(orders, backup).code()).isZero();
    assertThat(orders.texts(paused)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"--declare, --moved", "--pause, --paused"})
  void rejectsTwoDeclarationsAndAnUnknownOption(String first, String second) {
    assertRejected(restore(orders, dump, first, second), "Usage");
  }

  @Test
  void namesTheScriptThatCreatesAMissingDatabase() {
    var dropped = new Database(orders.jdbcUrl() + "_dropped", orders.user(), orders.password());
    assertRejected(restore(dropped, dump), "databases/orders.sql");

    orders.execute("create table processed_event ()");
    assertRejected(restore(dropped, dump(orders)), "databases/notifications.sql");
  }

  @Test
  void auditsARestoreOfOrdersAndOfTheShop() {
    orders.execute(
        """
        alter table flyway_schema_history add installed_on timestamp default now();
        create table orders as select timestamptz '2026-02-15' as created_at;
        create table outbox_audit (at timestamptz default clock_timestamp(), operator text, action text, selected text, count int);
        create table row_comparison as select null::timestamptz as untraced_at;
        create table row_outcome as select unnest('{sent, failed}'::text[]) as outcome, array['1@1'] as row_keys, false as due, now() as changed_at;
        """);

    Programs.Result restore = restore(orders, dump(orders), "--shop-restored");

    assertThat(restore.code()).as(restore.text()).isZero();
    assertThat(
            orders.texts(
                "select action from outbox_audit, orders, row_comparison where selected::timestamptz = created_at and untraced_at >= at"))
        .containsExactly("restore");
    assertThat(orders.texts("select outcome from row_outcome where due")).containsExactly("failed");
  }

  @Test
  void truncatedDumpChangesNothing() throws IOException {
    byte[] whole = Files.readAllBytes(dump);
    Files.write(dump, Arrays.copyOf(whole, whole.length - 20));

    assertRejected(restore(orders, dump), "end of file");
  }

  @Test
  void missingDumpChangesNothing() {
    assertRejected(restore(orders, folder.resolve("missing.dump")), "missing.dump");
  }

  @Test
  void dumpOfAnotherDatabaseChangesNothing() {
    Database other = fresh();
    assertRejected(restore(orders, dump(other)), "not of a Kabar database");

    other.execute(SCHEMA.replace("outbox.sql", "ledger.sql"));
    assertRejected(restore(orders, dump(other)), "another service");
  }

  @Test
  void rejectsWhileAServiceIsConnected() throws SQLException {
    try (Connection relay = orders.as("outbox_relay").connect()) {
      relay.setClientInfo("ApplicationName", "outbox-relay-housekeeping");

      assertRejected(restore(orders, dump), "still connected: outbox-relay");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "create view report as select * from note, view report",
    "create table report (note int references note), table report",
    "create function report() returns bigint return (select count(*) from note), function report",
    "create publication kabar_outbox for table note, publication kabar_outbox",
    "create table shop.report () inherits (note), table shop.report",
    "alter table shop.cart add report note, column report of table shop.cart",
    "create policy report on shop.cart using (exists (table note)), policy report",
    "create trigger report after insert on shop.cart execute function unchanged(), trigger report",
    "create statistics shop.report on (id + 1) from note, statistics object shop.report"
  })
  void dropsNothingThatItCannotRestore(String create, String object) {
    superuser().execute("create schema shop; create table shop.cart (); " + create);

    assertRejected(restore(orders, dump), object);
  }

  private static void assertRestored(Database database, Programs.Result restore) {
    assertThat(restore.code()).as(restore.text()).isZero();
    database.execute("insert into note (text) values ('after the restore')");
    assertThat(database.as("outbox_relay").texts("select id || ' ' || text from note order by id"))
        .containsExactly("1 before the backup", "2 after the restore");
  }

  private void assertRejected(Programs.Result restore, String cause) {
    assertThat(restore.code()).as(restore.text()).isNotZero();
    assertThat(restore.text()).contains(cause);
    assertThat(orders.texts("select notes()")).containsExactly("2");
  }

  private static Database fresh() {
    return TestPostgres.shared().freshDatabase("restore", "order_service");
  }

  private Database superuser() {
    return orders.as(TestPostgres.shared().admin().user());
  }

  private Path dump(Database database) {
    Path file = folder.resolve(database.jdbcUrl().replaceAll(".*/", ""));
    Programs.output("pg_dump", "--format=custom", "--file=" + file, url(database));
    return file;
  }

  private static Programs.Result restore(Database database, Path dump, String... options) {
    List<String> command = new ArrayList<>(List.of("bash", "../../databases/restore.sh"));
    command.addAll(List.of(options));
    command.addAll(List.of(url(database), dump.toString()));
    return Programs.run(command);
  }

  private static String url(Database database) {
    return "%s?user=%s&password=%s"
        .formatted(
            database.jdbcUrl().substring("jdbc:".length()), database.user(), database.password());
  }
}
