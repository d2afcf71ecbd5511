package id.kabar.notification.settings;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Settings of reconciliation.
 *
 * @param enabled Whether to recover missing events and to verify the ledger after a database
 *     restart, failover or restore. Use the same value on all instances.
 * @param interval Time between two comparisons of the event feed with the ledger. At most 30
 *     seconds.
 * @param maxAge Maximum age of a missing event that is sent automatically. An older one becomes a
 *     dead letter.
 * @param maxClockSkew Maximum difference between the clocks of order-service and the two databases.
 *     An event this close to a loss of ledger data counts as possibly sent.
 */
@ConfigurationProperties("notification.reconciliation")
public record ReconciliationSettings(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("5s") Duration interval,
    @DefaultValue("3d") Duration maxAge,
    @DefaultValue("2s") Duration maxClockSkew) {

  public ReconciliationSettings {
    require(
        interval.toMillis() >= 100 && interval.toMillis() <= 30_000,
        "interval",
        interval,
        "It must be between 100ms and 30s.");
    require(!maxAge.isNegative(), "max-age", maxAge, "It must not be negative.");
    require(!maxClockSkew.isNegative(), "max-clock-skew", maxClockSkew, "It must not be negative.");
  }

  private static void require(boolean valid, String name, Duration value, String rule) {
    if (!valid) {
      throw new InvalidConfigurationPropertyValueException(
          "notification.reconciliation." + name, value, rule);
    }
  }
}
