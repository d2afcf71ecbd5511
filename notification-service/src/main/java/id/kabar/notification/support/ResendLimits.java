package id.kabar.notification.support;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.support.database.SqlFile;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Enforces the idempotency key and the rate limits of resends. */
@Component
class ResendLimits {

  private static final String KEY_IS_TAKEN =
      SqlFile.read(ResendLimits.class, "resend-key-is-taken.sql");
  private static final String USAGE = SqlFile.read(ResendLimits.class, "count-resends.sql");

  private record Usage(int ofOrder, int ofHour, boolean justNow) {}

  private final JdbcClient jdbc;
  private final NotificationSettings settings;

  ResendLimits(JdbcClient jdbc, NotificationSettings settings) {
    this.jdbc = jdbc;
    this.settings = settings;
  }

  void requireUnusedKey(UUID key) {
    if (jdbc.sql(KEY_IS_TAKEN).param("key", key).query(Boolean.class).single()) {
      throw Problems.of(
          HttpStatus.CONFLICT, "key-taken", "key: already used by another email; use a new UUID.");
    }
  }

  /** Checks the limits; {@code earlier} are the original email and its resends. */
  void requireCapacity(UUID order, List<StoredEmail> earlier) {
    Usage usage =
        jdbc.sql(USAGE)
            .param("order", order)
            .param("earlier", earlier.stream().map(StoredEmail::eventId).toArray(UUID[]::new))
            .query(Usage.class)
            .single();
    if (usage.justNow()) {
      throw tooMany("This email was sent again less than a minute ago. Check its history first.");
    }
    if (usage.ofOrder() >= settings.resend().perOrder()) {
      throw tooMany(
          "Emails of this order or key were sent again "
              + usage.ofOrder()
              + " times, the limit of notification.resend.per-order.");
    }
    if (usage.ofHour() >= settings.resend().perHour()) {
      throw tooMany(
          usage.ofHour()
              + " emails were sent again in the last hour, the limit of notification.resend.per-hour.");
    }
  }

  private static RuntimeException tooMany(String detail) {
    return Problems.of(HttpStatus.TOO_MANY_REQUESTS, "sent-again-too-often", detail);
  }
}
