package id.kabar.relay.monitoring;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.relay.Settings;
import id.kabar.relay.publish.RelayMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

class TimeoutsHealthIndicatorTest {

  private final RelayMetrics metrics =
      new RelayMetrics(new SimpleMeterRegistry(), System::nanoTime);
  private final TimeoutsHealthIndicator indicator =
      new TimeoutsHealthIndicator(Settings.of("timeouts.batch=12500ms"), metrics);

  @Test
  void showsTheTimeoutsInEffect() {
    metrics.sent(Duration.ofMillis(19_999));

    assertThat(indicator.health().getStatus()).isEqualTo(Status.UP);
    assertThat(indicator.health().getDetails())
        .containsOnly(
            entry("relay.timeouts.max-block", "5s"),
            entry("relay.timeouts.delivery", "10s"),
            entry("relay.timeouts.batch", "12500ms"),
            entry("relay.timeouts.session", "20s"),
            entry("longestSendMillis", 19_999L));
  }

  @Test
  void isDownWhenASendExceedsTheSessionTimeout() {
    metrics.sent(Duration.ofSeconds(21));

    assertThat(indicator.health().getStatus()).isEqualTo(Status.DOWN);
    assertThat(indicator.health().getDetails().get("reason"))
        .isEqualTo(
            "Recent Kafka acknowledgments took 21 s, longer than relay.timeouts.session allows");
  }
}
