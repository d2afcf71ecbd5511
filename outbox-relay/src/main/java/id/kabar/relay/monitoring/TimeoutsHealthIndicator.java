package id.kabar.relay.monitoring;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.publish.RelayMetrics;
import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Shows the {@linkplain RelaySettings.Timeouts timeouts}, each shorter than the next. Down while
 * batches hold their locks so long that the database is about to end their sessions, as happens
 * when a machine stalls.
 */
@Component("ladderHealthIndicator") // the released name of this health component
record TimeoutsHealthIndicator(RelaySettings settings, RelayMetrics metrics)
    implements HealthIndicator {

  @Override
  public Health health() {
    RelaySettings.Timeouts timeouts = settings.timeouts();
    Duration maxSendTime = metrics.maxSendTime();
    Health.Builder health = Health.up();
    if (maxSendTime.compareTo(timeouts.session()) >= 0) {
      health
          .down()
          .withDetail(
              "reason",
              "Recent Kafka acknowledgments took "
                  + maxSendTime.toSeconds()
                  + " s, longer than relay.timeouts.session allows");
    }
    return health
        .withDetail("relay.timeouts.max-block", RelaySettings.text(timeouts.maxBlock()))
        .withDetail("relay.timeouts.delivery", RelaySettings.text(timeouts.delivery()))
        .withDetail("relay.timeouts.batch", RelaySettings.text(timeouts.batch()))
        .withDetail("relay.timeouts.session", RelaySettings.text(timeouts.session()))
        .withDetail("longestSendMillis", maxSendTime.toMillis())
        .build();
  }
}
