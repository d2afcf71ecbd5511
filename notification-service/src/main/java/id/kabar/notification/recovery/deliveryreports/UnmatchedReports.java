package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.settings.EmailSettings;
import java.time.Duration;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Matches the reports that arrived before the result of their email's call was stored. */
@Component
class UnmatchedReports {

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
    if (enabled) {
      reports.match(Duration.ofMinutes(1));
    }
  }

  /** Less often, because most older reports concern the shop's other emails. */
  @Scheduled(fixedDelay = 600_000)
  void matchAllAndPrune() {
    if (enabled) {
      reports.match(retention);
      reports.pruneUnmatched(retention);
    }
  }
}
