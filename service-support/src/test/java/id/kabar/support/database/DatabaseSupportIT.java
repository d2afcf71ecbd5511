package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

class DatabaseSupportIT {

  private final Database database =
      TestPostgres.shared().freshDatabase("support", "notification_service");
  private final ApplicationContextRunner service =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class, ReadOnlyAutoConfiguration.class))
          .withPropertyValues(
              "spring.datasource.url=" + database.jdbcUrl(),
              "spring.datasource.username=" + database.user(),
              "spring.datasource.password=" + database.password());

  @Test
  void migrationMayTakeLongerThanAStatementOfTheService() {
    service
        .withConfiguration(
            AutoConfigurations.of(FlywayAutoConfiguration.class, MigrationAutoConfiguration.class))
        .withPropertyValues(
            "spring.datasource.hikari.data-source-properties.socketTimeout=1",
            "spring.datasource.hikari.connection-init-sql=set statement_timeout = '1s'",
            "spring.flyway.connect-retries=5",
            "spring.flyway.locations=classpath:slow-migration")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void poolHasStartedBeforeItsMetricsAreRegistered() {
    service
        .withConfiguration(
            AutoConfigurations.of(FlywayAutoConfiguration.class, MigrationAutoConfiguration.class))
        .run(context -> assertThat(context.getBean(HikariDataSource.class).isRunning()).isTrue());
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
}
