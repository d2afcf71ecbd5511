package id.kabar.notification.operations.alerts;

import id.kabar.notification.inbox.FailedCalls;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** The incident that the database cannot store. Each instance keeps it in memory and posts it. */
@Component
class DatabaseOutage {

  private static final Logger log = LoggerFactory.getLogger(DatabaseOutage.class);
  private static final Duration DELAY = Duration.ofMinutes(2);

  /** On a full disk, PostgreSQL may restart repeatedly, and work in between. */
  private static final Duration RECOVERY = Duration.ofMinutes(1);

  private final ChatWebhook webhook;
  private final Messages messages;
  private final FailedCalls failedCalls;
  private final InstantSource clock;

  private volatile Instant lastFailure = Instant.EPOCH;
  private @Nullable Instant since;
  private Instant postAfter = Instant.EPOCH;
  private boolean announced;

  DatabaseOutage(
      ChatWebhook webhook, Messages messages, FailedCalls failedCalls, InstantSource clock) {
    this.webhook = webhook;
    this.messages = messages;
    this.failedCalls = failedCalls;
    this.clock = clock;
  }

  /** Only for small writes: a slow query of a working database is no outage. */
  void watch(Runnable write) {
    try {
      write.run();
    } catch (DataAccessException | TransactionException e) {
      lastFailure = clock.instant();
      throw e;
    }
  }

  /** Posts the beginning or the end if it is due. One thread at a time may call it. */
  void postIfDue() {
    if (clock.instant().isAfter(lastFailure.plus(RECOVERY))) {
      since = null;
      announced =
          announced
              && !post(messages.databaseRecovered(lastFailure, failedCalls.refused().count()));
    } else if (since == null) {
      since = lastFailure;
    } else if (!announced && !lastFailure.isBefore(since.plus(DELAY))) {
      announced = post(messages.databaseFails(since));
    }
  }

  private boolean post(String text) {
    if (clock.instant().isBefore(postAfter)) {
      return false;
    }
    try {
      webhook.post(text);
      return true;
    } catch (PostFailed e) {
      log.warn("Failed to post the alert about the database: {}; retrying", e.getMessage());
      postAfter = clock.instant().plus(e.pause());
      return false;
    }
  }
}
