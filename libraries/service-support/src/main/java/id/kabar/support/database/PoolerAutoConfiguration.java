package id.kabar.support.database;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Applies {@link PreparedStatements} to each connection that the pool opens. */
@AutoConfiguration
public class PoolerAutoConfiguration {

  @Bean
  static BeanPostProcessor poolerDetection() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool
            && !pool.getDataSourceProperties().containsKey(PreparedStatements.THRESHOLD)) {
          pool.setDataSource(new DetectingDataSource(pool));
        }
        return bean;
      }
    };
  }

  private static final class DetectingDataSource extends DelegatingDataSource {

    DetectingDataSource(HikariDataSource pool) {
      super(
          new DriverDataSource(
              pool.getJdbcUrl(),
              pool.getDriverClassName(),
              pool.getDataSourceProperties(),
              pool.getUsername(),
              pool.getPassword()));
    }

    @Override
    public Connection getConnection() throws SQLException {
      return adapted(super.getConnection());
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
      return adapted(super.getConnection(username, password));
    }

    private static Connection adapted(Connection connection) throws SQLException {
      try {
        PreparedStatements.disableBehindPooler(connection);
        return connection;
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
    }
  }
}
