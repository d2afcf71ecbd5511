package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.orderservice.ShopOutbox;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of reconciliation and the balance of a period.
 *
 * @param problem why it is failing or disabled
 * @param lastRunAt the end of the last successful run; the balance is as of that time
 * @param coveredFrom earlier events are not reconciled
 * @param gap null unless the balance is incomplete for a part of the period
 * @param missingEvents the oldest 100 events that await recovery, of any period
 * @param rejectedReports what never became an event, of any period; null if order-service is
 *     unavailable
 * @param shopOutbox what the shop has committed, but order-service has not accepted; null like the
 *     rejected reports
 */
record ReconciliationReport(
    State state,
    @Nullable String problem,
    @Nullable Instant lastRunAt,
    @Nullable Instant lastRecoveryAt,
    Instant coveredFrom,
    @Nullable Gap gap,
    Ledger ledger,
    Balance balance,
    List<ExpectedEvent> missingEvents,
    @Nullable RejectedReports rejectedReports,
    @Nullable ShopOutbox shopOutbox) {

  ReconciliationReport with(RejectedReports rejected, ShopOutbox backlog) {
    return new ReconciliationReport(
        state,
        problem,
        lastRunAt,
        lastRecoveryAt,
        coveredFrom,
        gap,
        ledger,
        balance,
        missingEvents,
        rejected,
        backlog);
  }

  enum State {
    OK,
    STARTING,
    FAILING,
    DISABLED
  }

  /**
   * The result of ledger verification.
   *
   * @param verified false while sending is suspended after a database restart, failover or restore
   */
  record Ledger(boolean verified, @Nullable Instant lastRewindAt) {}
}
