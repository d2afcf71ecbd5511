package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RelaySettingsTest {

  @Test
  void anEmptyRouteIsNone() {
    assertThat(Settings.of("routes.OrderPaid= ").topicOf("OrderPaid")).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topics.refresh",
        "health.sample-interval",
        "wake-up.test-interval",
        "wake-up.test-timeout"
      })
  void rejectsAnIntervalOfZero(String setting) {
    assertThatThrownBy(() -> Settings.of(setting + "=0s"))
        .rootCause()
        .hasMessageStartingWith("relay." + setting + " is ");
  }

  @ParameterizedTest
  @CsvSource({"max-block, 10s, delivery", "delivery, 13s, batch", "batch, 20s, session"})
  void rejectsTimeoutsInTheWrongOrder(String timeout, String value, String next) {
    assertThatThrownBy(() -> Settings.of("timeouts." + timeout + "=" + value))
        .rootCause()
        .hasMessageStartingWith(
            "relay.timeouts.%s (%s) must be shorter than relay.timeouts.%s", timeout, value, next);
  }
}
