package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.orders.RoundTrips;
import id.kabar.orders.shopoutbox.RowOutcomes;
import id.kabar.orders.shopoutbox.RowOutcomes.EmailOutcome;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.support.tasks.KnownFailure;
import id.kabar.testservers.Database;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.transaction.TransactionSystemException;

/** The contract on a PostgreSQL database in LATIN1, and what only PostgreSQL has. */
@Tag("slow")
@Tag("sql")
class PostgresShopOutboxIT extends LostKeyContract {

  private static final String ROLE = "shop_outbox_reader";

  private final Database admin = TestPostgres.shared().admin();

  @BeforeAll
  void createDatabase() {
    admin.execute("create role %1$s login password '%1$s'".formatted(ROLE));
    shop = database("shop_latin1", "LATIN1");
    kabar = shop.as(ROLE);
    admin.execute("alter database shop_latin1 set default_transaction_isolation = serializable");
  }

  @AfterAll
  void dropDatabases() {
    admin
        .texts(
            "select datname from pg_database where datname in ('shop_latin1', 'shop_sql_ascii', 'shop_win1252')")
        .forEach(name -> admin.execute("drop database " + name + " with (force)"));
    admin.execute("drop role " + ROLE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(status, due_ms, id) where status = 'done'",
        "(status, due_ms) include (id)",
        "using brin (status, due_ms, id)"
      })
  void dueIndexMustSortAllRows(String other) {
    shop.execute("drop index kabar_outbox_due; create index on kabar_outbox " + other);

    assertThat(createDueIndexAsAdvised())
        .isEqualTo(
            "create index concurrently kabar_outbox_due on kabar_outbox (status, due_ms, id)");
  }

  @Test
  void rowsOfAGroupThatFailsSlowlyAreTriedSinglyInTheSameBatch() throws SQLException {
    insertEmails(2, STANDALONE_EMAIL);
    aroundEachGroup(
        _ -> {
          Thread.sleep(BatchRun.BUDGET);
          throw new IllegalStateException("slow");
        });

    reader.poll(connection);

    assertThat(column("status")).containsExactly("done", "done");
  }

  @Test
  void rowsOfAGroupThatOutlastsItsBatchArePostponedAndFormNoGroupAgain() throws SQLException {
    insertEmails(2, STANDALONE_EMAIL);
    aroundEachGroup(
        _ -> {
          try {
            Thread.sleep(Duration.ofMinutes(1));
            return Map.of();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e); // as the driver fails when it is interrupted
          }
        });

    reader.poll(connection);
    assertThat(column("error")).allMatch(error -> error.contains("is slow"));
    shop.execute("update kabar_outbox set due_ms = 1");

    assertThat(drain()).containsExactly("done", "done");
  }

  @Test
  void groupWhoseCommitHangsUntilTheEndOfItsBatchIsAnOutage(CapturedOutput log)
      throws SQLException {
    insertEmails(2, STANDALONE_EMAIL);
    aroundEachGroup(
        _ -> {
          try {
            Thread.sleep(Duration.ofMinutes(1));
            return Map.of();
          } catch (InterruptedException e) {
            throw new TransactionSystemException("commit", new SQLException("closed", "08006", e));
          }
        });

    reader.poll(connection);

    assertThat(log).contains("Rows of the shop's outbox wait for Kabar's database");
  }

  @Test
  void rejectedOutcomeIsAnOutageOnlyIfTheWholeTableIsUnreadable() {
    insert("payment", "A", PAID);
    drain();
    RowOutcomes outcomes = outcomes(kabar());
    outcomes.add(List.of(new EmailOutcome(eventId("A", "OrderPaid"), "sent")));
    shop.execute(
        """
        create function audit() returns trigger language plpgsql as 'begin insert into dropped values (1); end';
        create trigger audit before update of outcome on kabar_outbox execute function audit()
        """);
    try {
      assertThatThrownBy(outcomes::write)
          .isInstanceOfSatisfying(
              KnownFailure.class,
              it -> {
                assertThat(it.isOutage()).isFalse();
                assertThat(it.summary()).contains("SQL state 42P01").doesNotContain("dropped");
              });

      shop.execute("alter table kabar_outbox rename status to renamed");
      assertThatThrownBy(outcomes::write)
          .isInstanceOfSatisfying(KnownFailure.class, it -> assertThat(it.isOutage()).isTrue());
      shop.execute("alter table kabar_outbox rename renamed to status");
    } finally {
      shop.execute("drop function audit cascade");
    }
  }

  @Test
  void lockedKeyPostponesOnlyItsOwnRowOfAGroup() throws SQLException {
    insertEmails(3, STANDALONE_EMAIL);
    holdKey("1");

    reader.poll(connection);

    assertThat(column("status")).containsExactly("done", "waiting", "done");
  }

  @Test
  void groupWaitsForItsFirstKeyWithoutHoldingALaterOne() throws Exception {
    List.of("C", "B", "A").forEach(key -> insert("email", key, STANDALONE_EMAIL));
    Connection other = holdKey("A");
    var poll = CompletableFuture.runAsync(() -> reader.poll(connection));
    String heldByWaiting =
        """
        select count(*) filter (where granted) from pg_locks where locktype = 'advisory'
        group by pid having bool_or(not granted)
        """;

    List<String> held =
        await()
            .pollInterval(Duration.ofMillis(5))
            .until(() -> api.database().texts(heldByWaiting), it -> !it.isEmpty());
    other.rollback();
    poll.join();

    assertThat(held).containsExactly("0");
    assertThat(column("status")).containsOnly("done");
  }

  @Test
  void twoInstancesAndRequestsWithTheSameKeysInOppositeOrdersRecordEachEmailOnce()
      throws Exception {
    List<String> keys = IntStream.range(10, 30).mapToObj(Integer::toString).toList();
    var together = new CyclicBarrier(3);
    var firstHasItsRows = new CountDownLatch(1);
    aroundEachGroup(
        transaction -> {
          firstHasItsRows.countDown();
          together.await(5, TimeUnit.SECONDS);
          return transaction.call();
        });
    ReadingInstance second = reader(kabar);
    ShopConnection secondConnection = closing(new ShopConnection(settings(kabar)));
    second.poll(secondConnection);
    keys.forEach(key -> insert("email", key, STANDALONE_EMAIL));

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var first = threads.submit(() -> reader.poll(connection));
      assertThat(firstHasItsRows.await(5, TimeUnit.SECONDS)).isTrue();
      keys.reversed().forEach(key -> insert("email", key, STANDALONE_EMAIL));
      var other = threads.submit(() -> second.poll(secondConnection));
      together.await(5, TimeUnit.SECONDS);
      assertThat(keys.reversed())
          .map(key -> api.post("/emails", json(key, STANDALONE_EMAIL)).status())
          .isSubsetOf(200, 201);
      assertThat(List.of(first.get(), other.get())).containsOnly(true);
    }

    shop.execute("update kabar_outbox set due_ms = 1 where status = 'waiting'");
    assertThat(drain()).hasSize(40).containsOnly("done");
    assertThat(ofEvents("payload ->> 'key'")).hasSize(20).doesNotHaveDuplicates();
  }

  @Test
  void requestForAnEmailNeedsOneStatementPerTable() {
    try (var trips = new RoundTrips(thread -> thread.getName().startsWith("tomcat-handler"))) {
      assertThat(api.post("/emails", json("A", MESSAGE)).status()).isEqualTo(201);

      assertThat(String.join(" ", trips.list()))
          .isEqualTo("BEGIN SELECT INSERT INSERT INSERT COMMIT DELETE");
    }
  }

  private Connection holdKey(String key) throws SQLException {
    Connection other = closing(api.database().connect());
    other.setAutoCommit(false);
    try (Statement lock = other.createStatement()) {
      lock.execute("select lock_email_key('notice', '" + prefix() + key + "')");
    }
    return other;
  }

  @Test
  void dueIndexWhoseBuildFailedDoesNotCount() {
    insert("payment", "A", PAID);
    shop.execute("drop index kabar_outbox_due");
    assertThatThrownBy(
            () ->
                shop.execute(
                    "create index concurrently kabar_outbox_due on kabar_outbox (status, due_ms, id, (1 / due_ms))"))
        .hasStackTraceContaining("division by zero");

    createDueIndexAsAdvised();
  }

  @Test
  void dueIndexIsNeededOnEachPartition() {
    administer(
        """
        alter table kabar_outbox rename to plain;
        create table kabar_outbox (like plain including defaults including identity, primary key (id)) partition by range (id);
        drop table plain;
        create table early partition of kabar_outbox for values from (0) to (100);
        create index on early (status, due_ms, id)
        """);
    administer("grant select, insert, update, delete on kabar_outbox to " + ROLE);
    assertThat(doctor(kabar).toString()).contains("is usable");

    administer("create table late partition of kabar_outbox default");
    createDueIndexAsAdvised();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SQL_ASCII", "WIN1252"})
  void rowWithInvalidBytesFailsAlone(String encoding) throws IOException {
    Database other = database("shop_" + encoding.toLowerCase(Locale.ROOT), encoding);
    other.execute(Files.readString(Path.of("../examples/sql", script())));
    other.execute(
        """
        grant select, update, delete on kabar_outbox to %1$s;
        insert into kabar_outbox (type, payload)
        values ('payment', '{"' || convert_from('\\x81', '%2$s')), (convert_from('\\x81', '%2$s'), '{}'), ('payment', '%3$s')
        """
            .formatted(ROLE, encoding, json("A", PAID)));
    ShopOutboxSettings settings = settings(other.as(ROLE));

    reader(other.as(ROLE)).poll(closing(new ShopConnection(settings)));

    assertThat(other.texts("select status from kabar_outbox order by id"))
        .containsExactly("failed", "failed", "done");
    assertThat(erase(other.as(ROLE), false).pending()).isNull();
    assertThat(outbox(other.as(ROLE)).oldest(10)).hasSize(2);
  }

  @Test
  void worksThroughPgBouncerAndLeavesNoSettingBehind() {
    useDefaultIsolation("read committed");
    Database pooled = closing(PgBouncer.start(kabar, "transaction")).database();
    ShopConnection connection = closing(new ShopConnection(settings(pooled)));
    ReadingInstance reader = reader(pooled);

    for (int i = 0; i < 8; i++) { // more often than the driver's threshold for prepared statements
      insert("payment", "O" + i, PAID);
      assertThat(connection.mayHaveDueRow()).isTrue();
      reader.poll(connection);
      assertThat(connection.mayHaveDueRow()).isFalse();
    }

    assertThat(column("status")).containsOnly("done");
    assertThat(sessions("state || ': ' || query"))
        .anyMatch(it -> it.startsWith("idle: select due_ms"));
    assertThat(pooled.texts("select name from pg_settings where source = 'session'"))
        .as("only what PgBouncer sets for each client, and what each transaction resets")
        .isSubsetOf(
            "application_name",
            "client_encoding",
            "DateStyle",
            "TimeZone",
            "transaction_isolation");
    assertThat(pooled.texts("select name from pg_prepared_statements")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, read committed", "true, read committed", "true, serializable"})
  void idlePollOfALockedTableLeavesNoWaitingSession(boolean pooled, String isolation)
      throws SQLException {
    useDefaultIsolation(isolation);
    Database database = pooled ? closing(PgBouncer.start(kabar, "transaction")).database() : kabar;
    ShopConnection own = closing(new ShopConnection(settings(database)));
    Connection migration = transaction();
    closing(migration.createStatement()).execute("lock table kabar_outbox");

    assertThat(own.mayHaveDueRow()).as("a full poll follows, and names the fault").isTrue();

    assertThat(sessions("state")).containsOnly("idle");
    migration.rollback();
    insert("payment", "A", PAID);
    assertThat(reader.poll(own)).isTrue();
  }

  @Test
  void idlePollDoesNotFailASerializableTransactionOfTheShop() throws SQLException {
    shop.execute("create table stock as select 1 as items");
    closing(() -> shop.execute("drop table stock"));
    Connection payment = transaction();
    closing(payment.createStatement()).execute("select items from stock");
    shop.execute("update stock set items = 2");

    assertThat(connection.mayHaveDueRow()).isFalse();
    insert(payment, "payment", "A", PAID);
    payment.commit();

    assertThat(connection.mayHaveDueRow()).isTrue();
  }

  @Test
  void passwordThatIsCorrectedInTheDatabaseWorksAfterThePause() {
    admin.execute("alter role " + ROLE + " password 'another'");
    Runnable correct = () -> admin.execute("alter role %1$s password '%1$s'".formatted(ROLE));
    closing(correct::run);

    assertLoginIsRejectedUntil(kabar, correct);
  }

  @Test
  void pgBouncersRejectionAndAMissingPasswordAreRejectedLogins() {
    useScram();
    Database pooled = closing(PgBouncer.start(kabar, "transaction")).database();

    assertThat(List.of(pooled.as("nobody"), new Database(kabar.jdbcUrl(), ROLE, "")))
        .allSatisfy(it -> assertThat(doctor(it).toString()).contains("rejects the login", "pause"));
  }

  @Test
  void payloadThatIsTooLargeToSearchCountsAsSecret() {
    shop.execute(
        """
        insert into kabar_outbox (status, created_at, payload)
        values ('failed', now() - interval '61 minutes', repeat('a', 70000000))
        """);

    secrets().eraseExpired(closing(new ShopConnection(settings(kabar))));

    assertThat(column("left(payload, 1)")).containsOnlyNulls();
  }

  @Test
  void runningReaderNoticesRowLevelSecurityAndRecoversWithThePolicyThatItNames() {
    String policy = "create policy kabar on kabar_outbox to " + ROLE + " using (true)";
    ReadingInstance reader = reader(kabar);
    insert("payment", "A", PAID);
    reader.start();
    await().until(() -> column("status").equals(List.of("done")));

    administer("alter table kabar_outbox enable row level security");
    insert("payment", "B", PAID);

    await().atMost(Duration.ofMinutes(1)).until(() -> reader.fault().isPresent());
    assertThat(reader.fault().map(Fault::kind)).contains(Fault.Kind.ROWS_HIDDEN);
    assertThat(outbox(kabar).backlog().problem()).contains(policy);
    administer(policy);
    await()
        .until(() -> column("status").equals(List.of("done", "done")) && reader.fault().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "using (true), OK",
    "for select using (true); for update using (true); for delete using (true), OK",
    "for select using (true); for update using (true), WARNING",
    "using (type = 'payment'), WARNING",
    "using (current_user = 'service_role'), ERROR",
    "to order_service using (true), ERROR",
    "for select using (true), ERROR",
    "with check (true), ERROR",
    "using (true); as restrictive using (false), ERROR"
  })
  void doctorRatesThePolicies(String policies, Severity expected) {
    insert("payment", "A", PAID);
    administer("alter table kabar_outbox enable row level security");
    for (String policy : policies.split(";", -1)) {
      administer("create policy \"%1$s\" on kabar_outbox %1$s".formatted(policy));
    }

    assertThat(doctor(kabar)).extracting(Finding::severity).containsExactly(expected);
  }

  @Test
  void pruningEndsIfNoPolicyAllowsDeleting() {
    administer(
        """
        insert into kabar_outbox (status, due_ms) select 'done', 1 from generate_series(1, 600);
        alter table kabar_outbox enable row level security;
        create policy reading on kabar_outbox for select using (true);
        create policy marking on kabar_outbox for update using (true)
        """);

    assertThat(
            Pruner.prune(
                closing(new ShopConnection(settings(kabar))), Duration.ZERO, expiredAddresses()))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"select, public", "all, anon", "insert (payload), anon"})
  void doctorReportsAPublicGrantWithTheStatementThatRevokesIt(String privilege, String role) {
    administer("create role anon; grant %s on kabar_outbox to %s".formatted(privilege, role));
    closing(() -> administer("drop owned by anon; drop role anon"));

    Finding finding = doctor(kabar).getFirst();

    assertThat(finding.message()).contains("is granted to", role);
    administer(finding.fix().replaceFirst(".*: ", ""));
    assertThat(doctor(kabar)).extracting(Finding::severity).containsExactly(Severity.OK);
  }

  @Test
  void documentedUrlsEncryptAndFailuresNameTls(@TempDir Path folder) throws Exception {
    useScram();
    var certificate = ServerCertificate.in(folder);
    String verified = "sslmode=verify-full&sslrootcert=" + certificate.file();
    assertTlsFails(at("localhost", "ssl-mode=REQUIRED"));
    assertTlsFails(at("localhost", "channel_binding=require"));
    String staysOnLoopback = "host=localhost"; // the driver prefers it to the URL's host
    assertThat(doctor(at("db.invalid", staysOnLoopback)).toString())
        .contains("No TLS connection", "sslmode=disable");
    assertThat(queryAs(at("db.invalid", staysOnLoopback + "&sslmode=disable"), "show ssl"))
        .contains("off");
    upload(certificate.file(), "server.crt");
    upload(certificate.key(), "server.key");
    closing(() -> switchTls("off"));
    switchTls("on");

    assertTlsFails(at("127.0.0.1", verified));
    assertTlsFails(at("localhost", verified + ".missing"));
    assertThat(doctor(at("localhost", "sslmode=verify-full")).toString())
        .containsSubsequence(
            "No TLS connection", "sslrootcert=FILE", "sslmode=require", "sslmode=disable");

    String version = "select version from pg_stat_ssl where pid = pg_backend_pid()";
    assertThat(List.of(verified, "sslmode=require", "ssl=require"))
        .allSatisfy(it -> assertThat(queryAs(at("localhost", it), version)).contains("TLS"));
    assertThat(queryAs(at("db.invalid", staysOnLoopback), version)).contains("TLS");
    String required = "sslmode=require&channel_binding=require&sslrootcert=";
    Path otherAuthority =
        ServerCertificate.in(Files.createDirectory(folder.resolve("other"))).file();
    assertThat(queryAs(at("127.0.0.1", required + certificate.file()), version)).contains("TLS");
    assertTlsFails(at("localhost", required + otherAuthority));
    assertTlsFails(at("localhost", "ssl=require&sslrootcert=" + otherAuthority));
    assertTlsFails(at("localhost", required + certificate.file() + ".missing"));
    closing(certificate.trustByDefault());
    assertThat(queryAs(at("localhost", "sslmode=verify-full"), version)).contains("TLS");
    assertTlsFails(at("127.0.0.1", "sslmode=verify-full"));
  }

  @Test
  void usesThePrimaryOfSeveralHosts(@TempDir Path folder) throws IOException {
    var server = new PostgresServer(folder, Ports.free(), folder.resolve("standby.log"));
    server.diesWithThisJvm();
    try {
      server.start();
      server.stop();
      Files.createFile(folder.resolve("data/standby.signal"));
      server.start();
      String standby = "127.0.0.1:" + server.port();
      String primary = admin.jdbcUrl().replaceFirst(".*//([^/]+).*", "$1");
      Function<String, Database> at =
          url -> new Database("jdbc:postgresql://" + url, admin.user(), admin.password());
      String both = standby + "," + primary + "/postgres";

      assertThat(List.of(both, both + "?target_session_attrs=read-write"))
          .allSatisfy(url -> assertThat(isStandby(at.apply(url))).as(url).isFalse());
      assertThat(isStandby(at.apply(both + "?target_session_attrs=any"))).isTrue();
      assertThat(doctor(at.apply(standby + "," + standby + "/postgres")).toString())
          .contains("database is unavailable", "is a reachable primary");
    } finally {
      server.kill();
    }
  }

  private static boolean isStandby(Database database) {
    try (var own = new ShopConnection(settings(database))) {
      return own.sql("select pg_is_in_recovery()").query(Boolean.class).single();
    }
  }

  private void useDefaultIsolation(String level) {
    admin.execute("alter role %s set default_transaction_isolation = '%s'".formatted(ROLE, level));
    closing(() -> admin.execute("alter role " + ROLE + " reset default_transaction_isolation"));
  }

  private List<String> sessions(String column) {
    return admin.texts(
        "select %s from pg_stat_activity where usename = '%s'".formatted(column, ROLE));
  }

  /** For one test: an installed server uses MD5, whose logins are faster. */
  private void useScram() {
    String setPassword = "alter role %1$s password '%1$s'".formatted(ROLE);
    admin.execute(
        "begin; set local password_encryption = 'scram-sha-256'; " + setPassword + "; commit");
    closing(() -> admin.execute(setPassword));
  }

  /** Into the data folder, which may be in a container. */
  private void upload(Path file, String name) throws IOException {
    admin.execute(
        "copy (select string_to_table('%s', chr(10))) to program 'umask 077; cat > %s'"
            .formatted(Files.readString(file), name));
  }

  private void switchTls(String value) {
    admin.execute("alter system set ssl = " + value);
    admin.execute("select pg_reload_conf()");
    await().until(() -> admin.texts("show ssl").equals(List.of(value)));
  }

  private Database database(String name, String encoding) {
    admin.execute(
        "create database %s template template0 encoding '%s' locale_provider libc locale 'C'"
            .formatted(name, encoding));
    return new Database(
        admin.jdbcUrl().replaceFirst("/postgres(?=$|\\?)", "/" + name),
        admin.user(),
        admin.password());
  }

  @Override
  public String script() {
    return "postgresql.sql";
  }

  @Override
  public void administer(String sql) {
    shop.execute(sql);
  }

  @Override
  public void setReadOnly(boolean readOnly) {
    admin.execute("alter role " + ROLE + " set default_transaction_read_only = " + readOnly);
  }

  @Override
  public void terminateKabarSessions() {
    admin.execute(
        "select pg_terminate_backend(pid, 10000) from pg_stat_activity where usename = '"
            + ROLE
            + "'");
  }

  @Override
  public void useLatin1() {
    assertThat(shop.texts("show server_encoding")).containsExactly("LATIN1");
  }

  @Override
  public long rowsRead(ShopConnection connection) {
    connection.inTransaction(
        _ -> connection.sql("select pg_stat_force_next_flush()").query().listOfRows());
    return connection.inTransaction(
        _ ->
            connection
                .sql(
                    """
                select sum(pg_stat_get_tuples_returned(oid)) from pg_class where relname like 'kabar_outbox%'
                """)
                .query(Long.class)
                .single());
  }

  @Override
  public String idleTimeoutQuery() {
    return "select setting::int / 1000 from pg_settings where name = 'idle_in_transaction_session_timeout'";
  }
}
