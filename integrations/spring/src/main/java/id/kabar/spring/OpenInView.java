package id.kabar.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.getResourceMap;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;

/** Finds the connection that JPA holds for a whole web request, as it does by default. */
final class OpenInView {

  private OpenInView() {}

  /** Returns null unless the thread has an entity manager that is outside a transaction. */
  static @Nullable ConnectionHandle idleConnection(DataSource dataSource) throws SQLException {
    for (var resource : getResourceMap().entrySet()) {
      if (resource.getKey() instanceof EntityManagerFactoryInfo factory
          && dataSource.equals(factory.getDataSource())
          && resource.getValue() instanceof EntityManagerHolder holder
          && !holder.getEntityManager().isJoinedToTransaction()) {
        JpaDialect dialect = factory.getJpaDialect();
        // Other providers expose a connection only inside a transaction.
        return dialect instanceof HibernateJpaDialect
            ? dialect.getJdbcConnection(holder.getEntityManager(), false)
            : null;
      }
    }
    return null;
  }
}
