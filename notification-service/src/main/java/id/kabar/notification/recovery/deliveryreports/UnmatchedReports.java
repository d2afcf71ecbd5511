package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.settings.EmailSettings;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** Matches the reports that arrived before the result of their email's call was stored. */
@Component
class UnmatchedReports {

  private static final Logger log = LoggerFactory.getLogger(UnmatchedReports.class);

  private final DeliveryReports reports;
  private final boolean enabled;
  private final Duration retention;

  UnmatchedReports(DeliveryReports reports, BounceSources sources, EmailSettings email) {
    this.reports = reports;
    this.enabled = sources.any();
    // A lost response is recovered by a retry, at the latest when its idempotency key expires.
    this.retention = email.idempotencyKeyTtl().plusHours(1);
  }

  @Scheduled(fixedDelay = 5_000)
  void matchRecent() {
    run(() -> reports.match(Duration.ofMinutes(1)));
  }

  /** Less often, because most older reports concern the shop's other emails. */
  @Scheduled(fixedDelay = 600_000)
  void matchAllAndPrune() {
    run(
        () -> {
          reports.match(retention);
          reports.pruneUnmatched(retention);
        });
  }

  private void run(Runnable task) {
    try {
      if (enabled) {
        task.run();
      }
    } catch (DataAccessException | TransactionException e) {
      log.warn(
          "Failed to match delivery reports; retrying: {}", e.getMostSpecificCause().toString());
    }
  }
}
