package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.Database;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestPostgres;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag("slow")
class DatabaseSupportIT {

  private static final String TABLE_OWNERS =
      "select tableowner from pg_tables where schemaname = 'public'";

  private final Database database =
      TestPostgres.shared().freshDatabase("support", "notification_service");
  private final ApplicationContextRunner service =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class,
                  ReadOnlyAutoConfiguration.class,
                  PoolerAutoConfiguration.class))
          .withPropertyValues(
              "spring.datasource.url=" + database.jdbcUrl(),
              "spring.datasource.username=" + database.user(),
              "spring.datasource.password=" + database.password());
  private final ApplicationContextRunner migratingService =
      service.withConfiguration(
          AutoConfigurations.of(FlywayAutoConfiguration.class, MigrationAutoConfiguration.class));

  @Test
  void migrationMayTakeLongerThanAStatementOfTheService() {
    // Like a session that a connection pooler has already lent to the service.
    database.execute("alter database " + name(database) + " set statement_timeout = '1s'");
    migratingService
        .withPropertyValues(
            "spring.datasource.hikari.data-source-properties.socketTimeout=1",
            "spring.datasource.hikari.connection-init-sql=set statement_timeout = '1s'",
            "spring.flyway.connect-retries=5",
            "spring.flyway.locations=classpath:slow-migration")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void migratesThroughTheFlywayUrlWithTheCredentialsOfThePool() {
    Database direct = TestPostgres.shared().freshDatabase("direct", "notification_service");

    migratingService
        .withPropertyValues("spring.flyway.url=" + direct.jdbcUrl())
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(direct.texts(TABLE_OWNERS)).containsExactly("notification_service");
    assertThat(database.texts(TABLE_OWNERS)).isEmpty();
  }

  @Test
  void migratesAsTheFlywayUser() {
    Database admin = TestPostgres.shared().admin();

    migratingService
        .withPropertyValues(
            "spring.flyway.user=" + admin.user(), "spring.flyway.password=" + admin.password())
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(database.texts(TABLE_OWNERS)).containsExactly(admin.user());
  }

  @ParameterizedTest
  @ValueSource(strings = {"create", "all"})
  void missingSchemaPrivilegeIsReportedWithTheStatementThatGrantsIt(String revoked) {
    Database admin = database.as(TestPostgres.shared().admin().user());
    admin.execute("revoke " + revoked + " on schema public from public, notification_service");
    String grant = "grant usage, create on schema public to notification_service";

    migratingService.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOfSatisfying(
                    FailureAnalyzedException.class,
                    failure ->
                        assertThat(failure.analysis().getAction())
                            .contains(name(database), grant)));

    admin.execute(grant);
    migratingService.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void migratedDatabaseNeedsNoPrivilegeToCreateTables() {
    migratingService.run(context -> assertThat(context).hasNotFailed());

    database
        .as(TestPostgres.shared().admin().user())
        .execute("revoke create on schema public from public, notification_service");

    migratingService.run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void otherMigrationFailuresKeepTheirCause() {
    database.execute("create table stranger (n int)");

    migratingService.run(
        context -> assertThat(context).getFailure().hasMessageContaining("non-empty schema"));
  }

  @Test
  void directConnectionKeepsStatementsPrepared() {
    assertThat(keepsStatementsPrepared("spring.datasource.url=" + database.jdbcUrl())).isTrue();
  }

  @Test
  void connectionThroughAPoolerPreparesStatementsOnlyIfConfiguredTo() {
    try (PgBouncer bouncer = PgBouncer.start(database, "session")) {
      String url = "spring.datasource.url=" + bouncer.database().jdbcUrl();

      assertThat(keepsStatementsPrepared(url)).isFalse();
      assertThat(keepsStatementsPrepared(url + "?prepareThreshold=5")).isTrue();
      assertThat(
              keepsStatementsPrepared(
                  url, "spring.datasource.hikari.data-source-properties.prepareThreshold=5"))
          .isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"connectTimeout=5", "prepareThreshold=0"})
  void poolHasTimeoutsAndMigrationsHaveNone(String driverProperty) {
    String timeouts =
        "select current_setting('idle_in_transaction_session_timeout') || ' ' || current_setting('statement_timeout')";
    migratingService
        .withPropertyValues(
            "spring.datasource.hikari.data-source-properties.socketTimeout=15",
            "spring.datasource.hikari.data-source-properties." + driverProperty)
        .run(
            context -> {
              var pool = new JdbcTemplate(context.getBean(DataSource.class));
              var migrations =
                  new JdbcTemplate(
                      context.getBean(Flyway.class).getConfiguration().getDataSource());

              assertThat(pool.queryForObject(timeouts, String.class)).isEqualTo("30s 14s");
              assertThat(migrations.queryForObject(timeouts, String.class)).isEqualTo("0 0");
            });
  }

  @Test
  void poolHasStartedBeforeItsMetricsAreRegistered() {
    migratingService.run(
        context -> assertThat(context.getBean(HikariDataSource.class).isRunning()).isTrue());
  }

  @Test
  void startOutlastsTheTimeoutOfASlowFirstConnection() {
    migratingService
        .withPropertyValues(
            "spring.datasource.hikari.initialization-fail-timeout=-1",
            "spring.datasource.hikari.connection-timeout=250",
            "spring.datasource.hikari.connection-init-sql=select pg_sleep(1)",
            "spring.flyway.connect-retries=60",
            "spring.flyway.connect-retries-interval=1s")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void replacesConnectionsThatWereOpenedDuringAReadOnlyPeriod() throws Exception {
    try (var owner = database.connect();
        var statement = owner.createStatement()) {
      String readOnly =
          "alter database " + owner.getCatalog() + " set default_transaction_read_only = ";
      statement.execute("create table note (n int)");
      statement.execute(readOnly + "on");
      service.run(
          context -> {
            var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
            var indicator = context.getBean(HealthIndicator.class);
            assertThatThrownBy(() -> jdbc.update("insert into note values (1)"))
                .hasMessageContaining("read-only");
            assertThat(indicator.health().toString()).contains("DOWN", "25006");

            statement.execute(readOnly + "off");

            await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> indicator.health().getStatus().equals(Status.UP));
            assertThat(jdbc.update("insert into note values (1)")).isOne();
          });
    }
  }

  private boolean keepsStatementsPrepared(String... settings) {
    var prepared = new AtomicBoolean();
    service
        .withPropertyValues(settings)
        .withPropertyValues("spring.datasource.hikari.maximum-pool-size=1")
        .run(
            context -> {
              var query =
                  JdbcClient.create(context.getBean(DataSource.class))
                      .sql("select exists (select from pg_prepared_statements)");
              for (int i = 0; i < 10; i++) {
                prepared.set(query.query(Boolean.class).single());
              }
            });
    return prepared.get();
  }

  private static String name(Database database) {
    return database.texts("select current_database()").getFirst();
  }
}
