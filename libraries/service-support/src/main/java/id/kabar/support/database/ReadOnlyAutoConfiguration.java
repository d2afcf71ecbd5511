package id.kabar.support.database;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Adds {@link ReadOnlyRecovery} to the pool, and reports its state in health. */
@AutoConfiguration
class ReadOnlyAutoConfiguration {

  @Bean
  static BeanPostProcessor readOnlyRecovery() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool) {
          pool.setExceptionOverride(new ReadOnlyRecovery(pool));
        }
        return bean;
      }
    };
  }

  @Bean
  HealthIndicator dbWritableHealthIndicator(DataSource dataSource) throws SQLException {
    HikariDataSource pool = dataSource.unwrap(HikariDataSource.class);
    return () ->
        pool.getExceptionOverride() instanceof ReadOnlyRecovery recovery && recovery.isReadOnly()
            ? Health.down()
                .withDetail("cause", "The database is read-only (SQL state 25006)")
                .withDetail(
                    "fix", "Finish the failover, or set spring.datasource.url to the primary")
                .build()
            : Health.up().build();
  }
}
