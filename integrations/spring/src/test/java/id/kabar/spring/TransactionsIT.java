package id.kabar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.regex.Pattern;
import org.hibernate.Session;
import org.hibernate.jdbc.Work;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mail.MailSendException;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/** Every place from which an application can send, on PostgreSQL with a pool of two connections. */
@Tag("slow")
@ParameterizedClass(name = "JPA {0}, auto-commit {1}")
@CsvSource({"false, true", "false, false", "true, true", "true, false"})
class TransactionsIT {

  private static final String ANI = "ani@example.com";
  private static final String BUDI = "budi@example.com";
  private static final String VIOLATES_CONSTRAINT = "violation@example.com";

  private static PostgresServer postgres;
  private static Shop shop;

  @Parameter(0)
  boolean jpa;

  @Parameter(1)
  boolean autoCommit;

  @BeforeAll
  static void startPostgres(@TempDir Path folder) throws Exception {
    postgres = new PostgresServer(folder, Ports.free(), folder.resolve("postgres.log"));
    postgres.diesWithThisJvm();
    postgres.start();
    try (var connection = postgres.connect("postgres");
        var sql = connection.createStatement()) {
      sql.execute(Files.readString(Path.of("../../examples/sql/postgresql.sql")));
      sql.execute("alter table kabar_outbox add check (payload not like '%violation@%')");
    }
  }

  @AfterAll
  static void stopPostgres() {
    postgres.stop();
  }

  @BeforeParameterizedClassInvocation
  static void startShop(boolean jpa, boolean autoCommit) {
    shop =
        new Shop(
            jpa ? Shop.WITH_JPA : "spring.application.name=jdbc",
            "spring.datasource.url=" + postgres.jdbcUrl("postgres"),
            "spring.datasource.username=postgres",
            "spring.datasource.password=postgres",
            "spring.datasource.hikari.maximum-pool-size=2",
            "spring.datasource.hikari.auto-commit=" + autoCommit);
    assertThat(shop.transaction().getTransactionManager())
        .isInstanceOf(jpa ? JpaTransactionManager.class : DataSourceTransactionManager.class);
  }

  @AfterParameterizedClassInvocation
  static void stopShop() {
    shop.close();
  }

  @BeforeEach
  void reset() {
    shop.reset();
  }

  @Test
  void insertsInTheCurrentTransaction() {
    shop.rollBack(
        () -> {
          shop.send(BUDI);
          assertRows(BUDI);
        });
    shop.commit(() -> shop.send(ANI));

    assertRows(ANI);
  }

  @Test
  void requiresNewCommitsIndependently() {
    shop.rollBack(
        () -> {
          shop.transaction(PROPAGATION_REQUIRES_NEW).executeWithoutResult(inner -> shop.send(ANI));
          shop.send(BUDI);
        });
    shop.commit(
        () -> Shop.rollBack(shop.transaction(PROPAGATION_REQUIRES_NEW), () -> shop.send(BUDI)));

    assertRows(ANI);
  }

  @Test
  void sendsFromEachCallbackWithoutASecondConnection() throws Exception {
    var callbacks =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            shop.send("before@example.com");
          }

          @Override
          public void afterCommit() {
            shop.send("commit@example.com");
          }

          @Override
          public void afterCompletion(int status) {
            shop.send("completion@example.com");
          }
        };

    withOneConnection(() -> shop.commit(() -> registerSynchronization(callbacks)));

    assertRows("before@example.com", "commit@example.com", "completion@example.com");
  }

  @Test
  void sendsFromAListenerAndFromATransactionalMethodThatItCalls() throws Exception {
    Runnable listener =
        () -> {
          shop.send(ANI);
          shop.commit(() -> shop.send(BUDI));
          shop.send(ANI);
        };

    withOneConnection(() -> shop.commit(() -> shop.context.publishEvent(listener)));

    assertRows(ANI, BUDI, ANI);
  }

  @Test
  void sendsANoticeAfterAFailedCommitButNotTheTransactionsEmail() {
    var callbacks =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            shop.send(BUDI);
            throw new IllegalStateException("out of stock");
          }

          @Override
          public void afterCompletion(int status) {
            shop.send(ANI);
          }
        };

    assertThatThrownBy(() -> shop.commit(() -> registerSynchronization(callbacks)))
        .hasMessage("out of stock");

    assertRows(ANI);
  }

  @Test
  void sendsFromAReadOnlyTransaction() {
    readOnly(
        () -> {
          shop.send(ANI);
          assertThat(isCurrentTransactionReadOnly()).isTrue();
        });

    assertRows(ANI);
    assertThat(shop.log()).contains("in a read-only transaction", "sendsFromAReadOnlyTransaction");
  }

  @Test
  void logsEachCallerOutsideATransactionOnce() {
    for (int i = 0; i < 2; i++) {
      shop.send(ANI);
      shop.send(BUDI);
      shop.commit(() -> shop.send(ANI));
    }

    assertThat(Pattern.compile("Kabar cannot protect").matcher(shop.log()).results()).hasSize(2);
    assertThat(shop.log()).contains("outside a transaction", "logsEachCaller").doesNotContain(ANI);
  }

  @Test
  void sendsFromAnAsyncMethodDespiteTheCallersRollback() {
    var application = shop.context.getBean(Shop.Application.class);

    shop.rollBack(() -> application.inBackground(() -> shop.send(ANI)).join());

    assertRows(ANI);
  }

  @Test
  void sendsWithoutATransaction() throws Exception {
    Runnable supports =
        () ->
            shop.transaction(PROPAGATION_SUPPORTS)
                .executeWithoutResult(
                    none -> {
                      assertRows(ANI);
                      shop.send(BUDI);
                    });

    shop.send(ANI);
    if (autoCommit) {
      withOneConnection(supports);
    } else {
      supports.run(); // on the method's connection, the send would commit its other statements
    }

    assertRows(ANI, BUDI);
  }

  @Test
  void sendsFromAControllerWithoutASecondConnection() throws Exception {
    Runnable controller =
        () -> {
          shop.commit(() -> shop.send(ANI));
          readOnly(() -> assertRows(ANI));
          shop.send(BUDI);
          shop.rollBack(() -> shop.send(ANI));
        };

    withOneConnection(jpa ? () -> openInView(controller) : controller);

    assertRows(ANI, BUDI);
  }

  @Test
  void sendsAfterTheDatabaseHasEndedTheThreadsConnection() {
    withIdleConnection(
        connection -> {
          int backend = connection.unwrap(PGConnection.class).getBackendPID();
          otherClient().execute("select pg_terminate_backend(%d, 10000)".formatted(backend));
          shop.send(ANI);
          // The failure also makes the pool discard the connection.
          assertThatThrownBy(() -> execute(connection, "select 1"))
              .isInstanceOf(SQLException.class);
        });

    assertRows(ANI);
  }

  @Test
  void sendsIfTheThreadsConnectionCannotWrite() {
    withIdleConnection(
        connection -> {
          execute(connection, "set default_transaction_read_only = on"); // as on a replica
          try {
            shop.send(ANI);
            connection.setReadOnly(false); // fails if the send has left a transaction open
          } finally {
            execute(connection, "reset default_transaction_read_only");
          }
        });

    assertRows(ANI);
  }

  @Test
  void readOnlyTransactionsThatHoldThePoolDoNotWaitForEachOther() {
    var bothHoldAConnection = new Phaser(2);
    Runnable reader =
        () -> {
          bothHoldAConnection.arriveAndAwaitAdvance();
          shop.send(ANI);
        };

    withPoolTimeout(
        Integer.MAX_VALUE,
        () ->
            assertThat(inBackground(reader).runAfterBoth(inBackground(reader), () -> {}))
                .succeedsWithin(Duration.ofSeconds(30)));

    assertRows(ANI, ANI);
  }

  @Test
  void readOnlyTransactionWithoutASecondConnectionSendsWhenItEnds() throws Exception {
    Runnable listener =
        () -> {
          assertRows(ANI);
          shop.send(BUDI);
        };
    Runnable failing =
        () -> {
          shop.send(ANI);
          shop.jdbc().execute("select 1 / 0");
        };
    Runnable readers =
        () -> {
          readOnly(
              () -> {
                shop.send(ANI);
                shop.context.publishEvent(listener);
              });
          assertThatThrownBy(() -> readOnly(failing)).isInstanceOf(DataAccessException.class);
          assertThatThrownBy(() -> readOnly(() -> shop.send(VIOLATES_CONSTRAINT)))
              .isInstanceOf(MailSendException.class);
        };

    withOneConnection(
        () -> {
          readOnly(() -> assertRows()); // the pool may still be opening this connection
          withPoolTimeout(50, readers);
        });

    assertRows(ANI, BUDI, ANI);
  }

  @Test
  void throwsAndLogsIfThePoolIsExhausted() throws Exception {
    Runnable send =
        () -> assertThatThrownBy(() -> shop.send(ANI)).isInstanceOf(MailSendException.class);

    try (Connection other = shop.dataSource().getConnection()) {
      assertThat(other.getAutoCommit()).isEqualTo(autoCommit);
      withOneConnection(() -> withPoolTimeout(50, send));
    }

    assertThat(shop.log()).contains("Connection is not available");
    assertRows();
  }

  /** A caller that has caught the failure may equally go on to send a receipt. */
  @Test
  void failedTransactionSendsOnlyFromANewOneOrAfterItsEnd() {
    Runnable failing =
        () -> {
          assertThatThrownBy(() -> shop.commit(() -> shop.jdbc().execute("select 1 / 0")))
              .isInstanceOf(DataAccessException.class);
          shop.transaction(PROPAGATION_REQUIRES_NEW).executeWithoutResult(inner -> shop.send(ANI));
        };
    Runnable rollbackOnly =
        () -> {
          shop.rollBack(() -> {});
          shop.send(BUDI);
          failing.run();
        };

    assertThatThrownBy(() -> shop.commit(rollbackOnly))
        .isInstanceOf(UnexpectedRollbackException.class);
    shop.send(ANI);

    assertRows(ANI, ANI);
  }

  @Test
  void failedInsertLeavesNoRowAndAUsableTransaction() {
    Runnable failing =
        () ->
            assertThatThrownBy(() -> shop.send(BUDI, VIOLATES_CONSTRAINT))
                .isInstanceOf(MailSendException.class);

    failing.run();
    shop.commit(
        () -> {
          failing.run();
          shop.send(ANI);
        });

    assertRows(ANI);
  }

  @Test
  void waitsForTheCommitOfAnotherDatabase() {
    var other =
        new TransactionTemplate(
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

    Shop.rollBack(other, () -> shop.send(BUDI));
    other.executeWithoutResult(status -> shop.send(ANI));

    assertRows(ANI);
    assertThat(shop.log()).contains("kabar.mail.data-source");
  }

  private static void readOnly(Runnable work) {
    TransactionTemplate transaction = shop.transaction();
    transaction.setReadOnly(true);
    transaction.executeWithoutResult(status -> work.run());
  }

  private static CompletableFuture<Void> inBackground(Runnable reader) {
    return shop.context.getBean(Shop.Application.class).inBackground(() -> readOnly(reader));
  }

  private static void withPoolTimeout(long millis, Runnable work) {
    var pool = (HikariDataSource) shop.dataSource();
    // The public setter takes effect only after up to 30 seconds.
    var running = new DirectFieldAccessor(pool.getHikariPoolMXBean());
    running.setPropertyValue("connectionTimeout", millis);
    try {
      work.run();
    } finally {
      running.setPropertyValue("connectionTimeout", pool.getConnectionTimeout());
    }
  }

  /** Holds a connection outside a transaction, as a web request or a SUPPORTS method does. */
  private void withIdleConnection(Work work) {
    if (jpa) {
      var factory = shop.context.getBean(EntityManagerFactory.class);
      var entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
      openInView(() -> entities.unwrap(Session.class).doWork(work));
    } else {
      ThrowingConsumer<Connection> checked = work::execute;
      shop.transaction(PROPAGATION_SUPPORTS)
          .executeWithoutResult(
              none -> checked.accept(DataSourceUtils.getConnection(shop.dataSource())));
    }
  }

  private void execute(Connection connection, String statement) throws SQLException {
    try (var sql = connection.createStatement()) {
      sql.execute(autoCommit ? statement : statement + "; commit");
    }
  }

  private static JdbcTemplate otherClient() {
    return new JdbcTemplate(
        new DriverManagerDataSource(postgres.jdbcUrl("postgres"), "postgres", "postgres"));
  }

  private static void openInView(Runnable request) {
    var factory = shop.context.getBean(EntityManagerFactory.class);
    try (var entities = factory.createEntityManager()) {
      TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
      request.run();
    } finally {
      TransactionSynchronizationManager.unbindResource(factory);
    }
  }

  private void withOneConnection(Runnable work) throws SQLException {
    try (Connection other = shop.dataSource().getConnection()) {
      assertThat(other.getAutoCommit()).isEqualTo(autoCommit);
      work.run();
    }
  }

  /** Outside a transaction, another connection verifies that the rows are committed. */
  private static void assertRows(String... recipients) {
    JdbcTemplate jdbc = isSynchronizationActive() ? shop.jdbc() : otherClient();
    assertThat(
            jdbc.queryForList(
                "select payload::json ->> 'to' from kabar_outbox order by id", String.class))
        .containsExactly(recipients);
  }
}
