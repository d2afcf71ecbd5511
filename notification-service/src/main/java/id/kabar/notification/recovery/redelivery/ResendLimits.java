package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.StoredEmail;
import id.kabar.support.database.SqlFile;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Enforces the idempotency key and the rate limits of resends. */
@Component
class ResendLimits {

  private static final String KEY_IS_TAKEN =
      SqlFile.read(ResendLimits.class, "resend-key-is-taken.sql");
  private static final String USAGE = SqlFile.read(ResendLimits.class, "count-resends.sql");
  private static final String RECORD_REPLAY =
      "insert into replay_request (key, letter_id) values (?, ?)";
  private static final String WAS_REPLAYED =
      "select exists (select from replay_request r join dead_letter d on d.id = r.letter_id where key = ? and event_id = ?)";

  private record Usage(int ofOrder, int ofHour, boolean justNow) {}

  private final JdbcClient jdbc;
  private final NotificationSettings settings;

  ResendLimits(JdbcClient jdbc, NotificationSettings settings) {
    this.jdbc = jdbc;
    this.settings = settings;
  }

  boolean wasCarriedOut(EmailFacts email, UUID key) {
    return (email.event() != null && email.records().hasResend(email.event(), key))
        || jdbc.sql(WAS_REPLAYED).param(key).param(email.id()).query(Boolean.class).single();
  }

  /** A request that became a replay uses its key, and counts toward the limits. */
  void recordReplay(UUID key, DeadLetter deadLetter) {
    jdbc.sql(RECORD_REPLAY).params(key, deadLetter.id()).update();
  }

  void requireUnusedKey(UUID key) {
    if (jdbc.sql(KEY_IS_TAKEN).param("key", key).query(Boolean.class).single()) {
      throw new RedeliveryRejected(Obstacle.KEY_TAKEN);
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
      throw new RedeliveryRejected(Obstacle.JUST_SENT_AGAIN);
    }
    if (usage.ofOrder() >= settings.resend().perOrder()) {
      throw new RedeliveryRejected(Obstacle.ORDER_LIMIT);
    }
    if (usage.ofHour() >= settings.resend().perHour()) {
      throw new RedeliveryRejected(Obstacle.HOURLY_LIMIT);
    }
  }
}
