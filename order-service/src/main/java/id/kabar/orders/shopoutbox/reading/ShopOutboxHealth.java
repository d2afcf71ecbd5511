package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Names the reader's fault as its status, because order-service shows no health details. No status
 * is {@code DOWN}: the API works without the shop's database.
 */
@Component("shopOutboxHealthIndicator")
record ShopOutboxHealth(ShopOutboxSettings settings, ReaderLoop loop) implements HealthIndicator {

  @Override
  public Health health() {
    return Health.status(
            settings.isEnabled()
                ? loop.fault().map(fault -> fault.kind().name()).orElse("UP")
                : "OFF")
        .build();
  }
}
