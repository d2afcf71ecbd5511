package id.kabar.notification.sending;

import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.sending.failure.RetryPolicy;
import id.kabar.notification.settings.NotificationSettings;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Keeps emails from waiting for a database clock that was set back: a due time beyond the maximum
 * delay is reset to now.
 */
@Component
class ClockSetBack {

  private static final Logger log = LoggerFactory.getLogger(ClockSetBack.class);

  private final Inbox inbox;
  private final Duration maxDelay;
  private final boolean idempotent;

  ClockSetBack(
      Inbox inbox, NotificationSettings settings, RetryPolicy policy, EmailProviders providers) {
    NotificationSettings.Redrive redrive = settings.redrive();
    this.inbox = inbox;
    this.maxDelay =
        policy
            .maxDelay()
            .plus(providers.claimLifetime())
            .plus(Duration.ofSeconds(redrive.batch()).dividedBy(Math.max(1, redrive.rate())));
    this.idempotent = providers.all().stream().allMatch(SelectedProvider::supportsIdempotencyKeys);
  }

  @Scheduled(fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
  void resetDueTimes() {
    int emails = inbox.resetDueTimes(maxDelay, idempotent);
    if (emails > 0) {
      log.warn("The database clock was set back; reset the due time of {} emails", emails);
    }
  }
}
