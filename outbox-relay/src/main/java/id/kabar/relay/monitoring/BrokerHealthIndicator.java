package id.kabar.relay.monitoring;

import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.Broker;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Down while Kafka accepts no events; shows since when, and why. */
@Component
record BrokerHealthIndicator(Broker broker) implements HealthIndicator {

  @Override
  public Health health() {
    Availability.Outage outage = broker.outage();
    if (outage != null) {
      return Health.down()
          .withDetail("unreachableSince", outage.since())
          .withDetail("reason", outage.reason())
          .build();
    }
    return broker.reachable() ? Health.up().build() : Health.unknown().build();
  }
}
