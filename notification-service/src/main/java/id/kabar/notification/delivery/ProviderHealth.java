package id.kabar.notification.delivery;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Down while the provider refuses us, which only somebody who mends a setting can end. An outage of
 * the provider's own is no fault of this service.
 */
@Component("provider")
record ProviderHealth(Gate gate) implements HealthIndicator {

  @Override
  public Health health() {
    Gate.Status now = gate.status();
    Health.Builder health = now.refusal() == null ? Health.up() : Health.down();
    health.withDetail("emails", now.reason() == null ? "are sent" : "wait: " + now.reason());
    if (now.refusal() != null) {
      health.withDetail("refusal", now.refusal());
    }
    return health.build();
  }
}
