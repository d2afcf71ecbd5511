package id.kabar.support.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayProperties;
import org.springframework.context.annotation.Bean;

/**
 * Checks the server's version and the role's privileges before any migration, and runs migrations
 * without a timeout.
 */
@AutoConfiguration
@ConditionalOnClass(FlywayConfigurationCustomizer.class)
@EnableConfigurationProperties(FlywayProperties.class)
class MigrationAutoConfiguration {

  /** Unlike Spring Boot, takes from the pool whatever {@code spring.flyway} does not set. */
  @Bean
  FlywayConfigurationCustomizer migrationConnections(DataSource pool, FlywayProperties settings) {
    return flyway -> {
      var connections = new LongRunningDataSource(pool);
      PropertyMapper map = PropertyMapper.get();
      map.from(settings::getUrl).to(connections::setUrl);
      map.from(settings::getUser).to(connections::setUsername);
      map.from(settings::getPassword).to(connections::setPassword);
      flyway.dataSource(connections);
    };
  }

  @Bean
  Callback schemaPrivilegesCheck() {
    return on(Event.AFTER_CONNECT, SchemaPrivileges::requireCreate);
  }

  /**
   * Uses the pool's connection to start the pool. Spring Boot registers the gauges
   * jdbc.connections.active and jdbc.connections.idle only for a pool that has started.
   */
  @Bean
  Callback postgresVersionCheck(DataSource pool, FlywayProperties settings) {
    return on(
        Event.BEFORE_MIGRATE,
        _ -> {
          try (Connection connection = FirstConnection.of(pool, settings)) {
            PostgresVersion.requireSupported(connection);
          }
        });
  }

  /** A session can have a timeout from its role, or from an earlier client of PgBouncer. */
  @Bean
  Callback migrationsWithoutTimeout() {
    return on(
        Event.BEFORE_EACH_MIGRATE,
        connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.execute("set local statement_timeout = 0");
          }
        });
  }

  private interface SqlAction {
    void run(Connection connection) throws SQLException;
  }

  private static Callback on(Event trigger, SqlAction action) {
    return new BaseCallback() {
      @Override
      public boolean supports(Event event, Context context) {
        return event == trigger;
      }

      @Override
      public void handle(Event event, Context context) {
        try {
          action.run(context.getConnection());
        } catch (SQLException e) {
          throw new IllegalStateException(e.getMessage(), e);
        }
      }
    };
  }
}
