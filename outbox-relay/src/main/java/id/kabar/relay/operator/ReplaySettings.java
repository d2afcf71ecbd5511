package id.kabar.relay.operator;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Limits of a replay from the archive.
 *
 * @param perSecond Default number of events per second.
 * @param maxEvents Maximum number of events in one replay.
 */
@ConfigurationProperties("relay.replay")
record ReplaySettings(@DefaultValue("100") int perSecond, @DefaultValue("100000") int maxEvents) {

  static final int MAX_PER_SECOND = 100_000;

  ReplaySettings {
    if (perSecond < 1 || perSecond > MAX_PER_SECOND) {
      throw new IllegalArgumentException(
          "relay.replay.per-second is " + perSecond + ": it must be 1 to " + MAX_PER_SECOND);
    }
    if (maxEvents < 1) {
      throw new IllegalArgumentException(
          "relay.replay.max-events is " + maxEvents + ": it must be 1 or more");
    }
  }
}
