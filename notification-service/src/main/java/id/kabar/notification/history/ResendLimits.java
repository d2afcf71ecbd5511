package id.kabar.notification.history;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.settings.NotificationSettings;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Enforces the idempotency key and the rate limits of resends. */
@Component
class ResendLimits {

  private static final String KEY_IS_TAKEN =
      """
      select exists (select from processed_event where event_id = :key)
          or exists (select from inbox where event_id = :key)
          or exists (select from resend where event_id = :key)
      """;

  private static final String USAGE =
      """
      select count(*) filter (where order_id = :order) as of_order,
             count(*) filter (where at > now() - interval '1 hour') as of_hour,
             coalesce(bool_or(event_id = any(:earlier) and at > now() - interval '1 minute'), false) as just_now
      from resend
      where order_id = :order or at > now() - interval '1 hour'
      """;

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
      throw tooMany("This email was resent less than a minute ago. Check its history first.");
    }
    if (usage.ofOrder() >= settings.resend().perOrder()) {
      throw tooMany(
          "This order has had "
              + usage.ofOrder()
              + " resends, the limit of notification.resend.per-order.");
    }
    if (usage.ofHour() >= settings.resend().perHour()) {
      throw tooMany(
          usage.ofHour()
              + " emails were resent in the last hour, the limit of notification.resend.per-hour.");
    }
  }

  private static RuntimeException tooMany(String detail) {
    return Problems.of(HttpStatus.TOO_MANY_REQUESTS, "sent-again-too-often", detail);
  }
}
