package id.kabar.notification.sending.state;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Down while the provider rejects the account, which an operator must fix. An outage or a spent
 * quota ends without intervention and leaves this service healthy.
 */
@Component("provider")
class ProviderHealth implements HealthIndicator {

  private final SendingState sending;
  private final Routes routes;

  ProviderHealth(SendingState sending, Routes routes) {
    this.sending = sending;
    this.routes = routes;
  }

  @Override
  public Health health() {
    SendingStatus status = sending.status();
    Health.Builder health =
        status.refusal() == null
            ? Health.up()
            : Health.down().withDetail("refusal", status.refusal());
    boolean sent = status.reason() == null || routes.isFallbackActive();
    health.withDetail("emails", sent ? "are sent" : "wait: " + status.reason());
    if (status.reason() != null) {
      health.withDetail("cause", status.describe());
    }
    routes
        .activeFallback()
        .ifPresent(route -> health.withDetail("fallback", route.provider().name()));
    return health.build();
  }
}
