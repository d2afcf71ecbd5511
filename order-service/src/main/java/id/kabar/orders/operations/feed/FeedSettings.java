package id.kabar.orders.operations.feed;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the event feed.
 *
 * @param retention How long the feed lists an event. Events that notification-service has not read
 *     by then are not reconciled. At least one day.
 * @param replicationSlot Debezium's replication slot. If it exists, an event counts as published
 *     once the slot has passed it, although its outbox row remains.
 */
@ConfigurationProperties("orders.feed")
public record FeedSettings(
    @DefaultValue("45d") Duration retention, @DefaultValue("kabar_outbox") String replicationSlot) {

  public FeedSettings {
    if (retention.toDays() < 1) {
      throw new IllegalArgumentException("orders.feed.retention must be at least 1d");
    }
  }
}
