package id.kabar.notification.delivery;

import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Inbox;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * When the database's clock is set back, the due times of waiting emails lie ahead. Emails that are
 * due later than after the longest delay are due at once.
 */
@Component
class ClockSetBack {

  private static final Logger log = LoggerFactory.getLogger(ClockSetBack.class);

  private final Inbox inbox;
  private final Duration longestDelay;
  private final boolean remembers;

  ClockSetBack(Inbox inbox, NotificationSettings settings, EmailSettings email) {
    this.inbox = inbox;
    this.longestDelay = longestDelay(settings, email);
    this.remembers = email.remembers();
  }

  /** The sum of all delays that this service writes: none of them is longer. */
  private static Duration longestDelay(NotificationSettings settings, EmailSettings email) {
    int deferrals = Math.clamp(settings.listener().redeliveries(), 0, 20); // 20 take two years
    NotificationSettings.Redrive redrive = settings.redrive();
    return Delivery.FIRST_DEFERRAL
        .multipliedBy(1L << deferrals)
        .plus(settings.listener().backoff())
        .plus(settings.ledger().claimLifetime())
        .plus(Objects.requireNonNullElse(email.repeatUnknownAfter(), Duration.ZERO))
        .plus(Duration.ofSeconds(redrive.batch()).dividedBy(Math.max(1, redrive.rate())));
  }

  @Scheduled(fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
  void dueAtOnce() {
    int emails = inbox.resetDueTimes(longestDelay, remembers);
    if (emails > 0) {
      log.warn("The database's clock was set back: {} emails are due at once", emails);
    }
  }
}
