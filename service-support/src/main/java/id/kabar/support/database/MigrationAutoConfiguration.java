package id.kabar.support.database;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.context.annotation.Bean;

/** Checks the server's version before any migration, and runs migrations without a timeout. */
@AutoConfiguration
@ConditionalOnClass(FlywayConfigurationCustomizer.class)
class MigrationAutoConfiguration {

  @Bean
  FlywayConfigurationCustomizer migrationsWithoutTimeout(DataSource pool) {
    return flyway -> flyway.dataSource(new LongRunningDataSource(pool));
  }

  /**
   * Uses the pool's connection to start the pool. Spring Boot registers the gauges
   * jdbc.connections.active and jdbc.connections.idle only for a pool that has started.
   */
  @Bean
  Callback postgresVersionCheck(DataSource pool) {
    return new BaseCallback() {
      @Override
      public boolean supports(Event event, Context context) {
        return event == Event.BEFORE_MIGRATE;
      }

      @Override
      public void handle(Event event, Context context) {
        try (Connection connection = pool.getConnection()) {
          PostgresVersion.requireSupported(connection);
        } catch (SQLException e) {
          throw new IllegalStateException(e.getMessage(), e);
        }
      }
    };
  }
}
