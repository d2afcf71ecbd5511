package id.kabar.support.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Applies {@link PreparedStatements} and {@link SessionTimeouts} to the pool's connections. */
@AutoConfiguration
public class PoolerAutoConfiguration {

  @Bean
  static BeanPostProcessor poolerDetection() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool) {
          pool.setDataSource(new DetectingDataSource(pool));
        }
        return bean;
      }
    };
  }

  private static final class DetectingDataSource extends DelegatingDataSource {

    private final boolean hasThreshold;

    DetectingDataSource(HikariDataSource pool) {
      super(
          new DriverDataSource(
              pool.getJdbcUrl(),
              pool.getDriverClassName(),
              pool.getDataSourceProperties(),
              pool.getUsername(),
              pool.getPassword()));
      hasThreshold = pool.getDataSourceProperties().containsKey(PreparedStatements.THRESHOLD);
    }

    @Override
    public Connection getConnection() throws SQLException {
      return adapted(super.getConnection());
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
      return adapted(super.getConnection(username, password));
    }

    private Connection adapted(Connection connection) throws SQLException {
      try {
        if (!hasThreshold) {
          PreparedStatements.disableBehindPooler(connection);
        }
        return SessionTimeouts.apply(connection, SessionTimeouts.SILENCE_SECONDS);
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
    }
  }
}
