package id.kabar.orders;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The service's connections for work on whole tables, such as an index on all orders: it may take
 * longer than a request may. The pool gives them their limit back.
 */
public final class PatientConnections extends DelegatingDataSource {

  public PatientConnections(DataSource connections) {
    super(connections);
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = super.getConnection();
    connection.setNetworkTimeout(Runnable::run, 0);
    return connection;
  }

  @Configuration(proxyBeanMethods = false)
  static class Migrations {

    @Bean
    FlywayConfigurationCustomizer patientMigrations(DataSource connections) {
      return flyway -> flyway.dataSource(new PatientConnections(connections));
    }
  }
}
