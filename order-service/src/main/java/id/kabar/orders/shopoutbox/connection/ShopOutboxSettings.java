package id.kabar.orders.shopoutbox.connection;

import java.time.Duration;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the reader of the shop's outbox.
 *
 * @param url JDBC URL of the shop's database, starting with jdbc:postgresql:, jdbc:mariadb: or
 *     jdbc:mysql:. If it is empty, no table is read.
 * @param username A role with select, insert, update and delete on the table kabar_outbox.
 * @param password That role's password.
 * @param maxWait How long a row waits for its order or payment before it fails. Outages and
 *     backlogs do not count.
 * @param retention How long a done row is kept.
 * @param payloadRetention How long a done row keeps its payload, from which Kabar recovers it after
 *     a restore. It should exceed the interval between backups.
 * @param pollInterval Pause between two queries for new rows while none is due, from 50ms to 2s. A
 *     longer one causes less traffic, and delays emails.
 */
@ConfigurationProperties("orders.shop-outbox")
public record ShopOutboxSettings(
    @DefaultValue("") String url,
    @DefaultValue("") String username,
    @DefaultValue("") String password,
    @DefaultValue("1h") Duration maxWait,
    @DefaultValue("7d") Duration retention,
    @DefaultValue("2d") Duration payloadRetention,
    @DefaultValue("100ms") Duration pollInterval) {

  private static final Pattern CREDENTIALS = Pattern.compile("(?i)//[^/?]*@|[?&]password=");

  public ShopOutboxSettings {
    if (!url.isEmpty()) {
      Dialect.of(url);
    }
    if (CREDENTIALS.matcher(url).find()) { // drivers quote the URL in their messages
      throw new IllegalArgumentException(
          "orders.shop-outbox.url must not contain credentials; set orders.shop-outbox.username and orders.shop-outbox.password");
    }
    if (payloadRetention.isNegative()) {
      throw new IllegalArgumentException(
          "orders.shop-outbox.payload-retention must not be negative; 0 erases payloads at once");
    }
    if (maxWait.isNegative() || retention.isNegative()) {
      throw new IllegalArgumentException(
          "orders.shop-outbox.max-wait and orders.shop-outbox.retention must not be negative");
    }
    if (pollInterval.compareTo(Duration.ofMillis(50)) < 0
        || pollInterval.compareTo(Duration.ofSeconds(2)) > 0) {
      throw new IllegalArgumentException(
          "orders.shop-outbox.poll-interval must be from 50ms to 2s; write it with its unit, as in 500ms");
    }
  }

  public boolean isEnabled() {
    return !url.isEmpty();
  }

  @Override
  public String toString() {
    return "ShopOutboxSettings[" + username + " at " + Fault.withoutPasswords(url) + "]";
  }
}
