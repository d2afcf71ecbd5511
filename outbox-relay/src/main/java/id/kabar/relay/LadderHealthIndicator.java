package id.kabar.relay;

import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Shows the ladder of time-outs, of which each must end before the next ({@link
 * RelaySettings.Timeouts}). Down while rounds hold their locks for so long that the database is
 * about to end their sessions, as it is when a machine stands still for moments.
 */
@Component
record LadderHealthIndicator(RelaySettings settings, RelayMetrics metrics)
    implements HealthIndicator {

  @Override
  public Health health() {
    RelaySettings.Timeouts timeouts = settings.timeouts();
    Duration longest = metrics.longestSend();
    Health.Builder health = Health.up();
    if (longest.compareTo(timeouts.session()) >= 0) {
      health
          .down()
          .withDetail(
              "reason",
              "Recent Kafka acknowledgments took "
                  + longest.toSeconds()
                  + " s, longer than relay.timeouts.session allows");
    }
    return health
        .withDetail("relay.timeouts.max-block", RelaySettings.text(timeouts.maxBlock()))
        .withDetail("relay.timeouts.delivery", RelaySettings.text(timeouts.delivery()))
        .withDetail("relay.timeouts.round", RelaySettings.text(timeouts.batch()))
        .withDetail("relay.timeouts.session", RelaySettings.text(timeouts.session()))
        .withDetail("longestSendMillis", longest.toMillis())
        .build();
  }
}
