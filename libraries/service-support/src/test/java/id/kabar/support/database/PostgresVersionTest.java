package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import javax.sql.DataSource;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.junit.jupiter.api.Test;
import org.springframework.boot.flyway.autoconfigure.FlywayProperties;

class PostgresVersionTest {

  @Test
  void rejectsAnOldServerBeforeMigratingIt() throws Exception {
    DataSource pool = mock(DataSource.class, RETURNS_DEEP_STUBS);
    var server = pool.getConnection().getMetaData();
    when(server.getDatabaseMajorVersion()).thenReturn(14);
    when(server.getDatabaseProductVersion()).thenReturn("14.9");
    var check = new MigrationAutoConfiguration().postgresVersionCheck(pool, new FlywayProperties());

    assertThatThrownBy(() -> check.handle(Event.BEFORE_MIGRATE, mock(Context.class)))
        .hasMessageContainingAll("PostgreSQL 14.9 is not supported", "version 15 or newer");
  }
}
