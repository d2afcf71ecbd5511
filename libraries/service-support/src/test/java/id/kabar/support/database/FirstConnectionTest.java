package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.flyway.autoconfigure.FlywayProperties;

class FirstConnectionTest {

  private final DataSource pool = mock(DataSource.class);
  private final FlywayProperties settings = new FlywayProperties();

  @BeforeEach
  void allowOneRetry() {
    settings.setConnectRetries(1);
    settings.setConnectRetriesInterval(Duration.ZERO);
  }

  @Test
  void repeatsALoginThatTimedOut() throws SQLException {
    Connection connection = mock(Connection.class);
    when(pool.getConnection())
        .thenThrow(new SQLException("timed out", "08001"))
        .thenReturn(connection);

    assertThat(FirstConnection.of(pool, settings)).isSameAs(connection);
  }

  @ParameterizedTest
  @CsvSource({
    "connection refused, 08001, 2",
    "too many connections, 53300, 2",
    "starting up, 57P03, 2",
    "wrong password, 28P01, 1",
    "rejected by PgBouncer, 08P01, 1",
    "no password, 08004, 1"
  })
  void givesUpWithTheCause(String message, String state, int attempts) throws SQLException {
    var failure = new SQLException(message, state);
    when(pool.getConnection()).thenThrow(failure);

    assertThatThrownBy(() -> FirstConnection.of(pool, settings))
        .hasMessage(message)
        .hasCause(failure);
    verify(pool, times(attempts)).getConnection();
  }
}
