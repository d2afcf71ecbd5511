package id.kabar.notification.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The row that all instances share. */
class ProviderTableIT {

  @Test
  void frozenInstanceHoldsTheRateLimitLockForSecondsOnly() throws SQLException {
    Database database = TestPostgres.shared().freshDatabase("gate", "notification_service");
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .load()
        .migrate();
    try (Connection connection = database.connect()) {
      connection.setAutoCommit(false);
      JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));

      assertThat(new ProviderTable(jdbc).reserveCallTime(Duration.ZERO)).isZero();

      assertThat(jdbc.sql("show idle_in_transaction_session_timeout").query(String.class).single())
          .isEqualTo("5s");
    }
  }
}
