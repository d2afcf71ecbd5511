package id.kabar.orders.email;

import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Removes the template data of emails that are older than the retention period, and expired
 * secrets.
 */
@Component
class DataExpiry {

  private static final int BATCH = 1000;

  private final EmailRequests emails;
  private final EmailSettings settings;
  private final Clock clock;

  DataExpiry(EmailRequests emails, EmailSettings settings, Clock clock) {
    this.emails = emails;
    this.settings = settings;
    this.clock = clock;
  }

  @Scheduled(initialDelay = 10, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
  void prune() {
    Instant before = clock.instant().minus(settings.retention());
    while (emails.expireData(before, BATCH) == BATCH) {}
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
  void pruneSecrets() {
    while (emails.expireSecrets(clock.instant(), BATCH) == BATCH) {}
  }
}
