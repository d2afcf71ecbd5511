package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelaySettingsTest {

  @Test
  void anEmptyRouteIsNone() {
    assertThat(Settings.of("routes.OrderPaid= ").topicOf("OrderPaid")).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "topics.refresh, topics.refresh",
    "health.sample, health.sample-interval",
    "doorbell.test, wake-up.test-interval",
    "doorbell.patience, wake-up.test-timeout"
  })
  void rejectsAnIntervalOfZeroUnderItsStandardName(String setting, String standardName) {
    assertThatThrownBy(() -> Settings.of(setting + "=0s"))
        .rootCause()
        .hasMessageStartingWith("relay." + standardName + " is ");
  }

  @ParameterizedTest
  @CsvSource({
    "max-block, 10s, max-block, delivery",
    "delivery, 13s, delivery, batch",
    "round, 20s, batch, session"
  })
  void rejectsTimeoutsInTheWrongOrder(
      String timeout, String value, String standardName, String next) {
    assertThatThrownBy(() -> Settings.of("timeouts." + timeout + "=" + value))
        .rootCause()
        .hasMessageStartingWith(
            "relay.timeouts.%s (%s) must be shorter than relay.timeouts.%s",
            standardName, value, next);
  }
}
