package id.kabar.orders.email;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.simple.JdbcClient;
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
  private final JdbcClient jdbc;
  private final Clock clock;

  DataExpiry(EmailRequests emails, EmailSettings settings, JdbcClient jdbc, Clock clock) {
    this.emails = emails;
    this.settings = settings;
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /** Starts as early as the expiry of personal data, which leaves an order's emails to it. */
  @Scheduled(initialDelay = 1, fixedDelay = 10, timeUnit = TimeUnit.MINUTES)
  void prune() {
    Instant before = clock.instant().minus(settings.retention());
    while (emails.expireData(before, BATCH) == BATCH) {}
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
  void pruneSecrets() {
    var batch =
        jdbc.sql(EmailSql.EXPIRE_SECRETS)
            .param("now", clock.instant().atOffset(ZoneOffset.UTC))
            .param("limit", BATCH);
    while (batch.update() == BATCH) {}
  }
}
