package id.kabar.support.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class ServerErrorsTest {

  @ParameterizedTest
  @CsvSource({
    "23505, it failed (SQL state 23505), true",
    "22P02, SQL state 22P02 (see PostgreSQL's log for the message), true",
    "P0001, SQL state P0001 (see PostgreSQL's log for the message), true",
    "40P01, it failed (SQL state 40P01), false",
    "57P01, it failed (SQL state 57P01), false"
  })
  void quotesOnlyTheStateAndAHarmlessMessage(String state, String quote, boolean rejection) {
    var error =
        new ServerErrorMessage("SERROR\0C" + state + "\0Mit failed\0DKey (email)=(ani@x.id)\0");
    var failure =
        new BatchUpdateException("values ('ani@x.id')", new int[0], new PSQLException(error));

    assertThat(ServerErrors.quote(failure)).hasValue(quote);
    assertThat(ServerErrors.rejection("orders", failure).orElse(null))
        .isEqualTo(rejection ? "The orders database returned an error: " + quote : null);
  }

  @Test
  void failureOfTheDriverIsNoErrorOfTheServer() {
    assertThat(ServerErrors.quote(new SQLException("Connection refused", "08001"))).isEmpty();
  }
}
