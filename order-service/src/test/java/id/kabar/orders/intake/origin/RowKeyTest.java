package id.kabar.orders.intake.origin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released versions and the SQL functions read the same form. */
class RowKeyTest {

  @ParameterizedTest
  @CsvSource({
    "7, 1700000000000, 7@1700000000000",
    "7, -5, 7@-5",
    "9223372036854775807, 0, 9223372036854775807@0"
  })
  void keepsItsStoredForm(long id, long createdMs, String stored) {
    assertThat(new RowKey(id, createdMs).stored()).isEqualTo(stored);
    assertThat(RowKey.parse(stored)).isEqualTo(new RowKey(id, createdMs));
  }

  @Test
  void lostRequestHasTheIdZeroAndItsTime() {
    assertThat(RowKey.ofLostRequest(Instant.ofEpochMilli(42)).stored()).isEqualTo("0@42");
  }
}
