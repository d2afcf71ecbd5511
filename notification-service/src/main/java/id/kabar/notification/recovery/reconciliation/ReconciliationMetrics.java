package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.recovery.reconciliation.ReconciliationReport.State;
import id.kabar.notification.settings.ReconciliationSettings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** Exports the report as gauges. It is sampled periodically, not per scrape; NaN means unknown. */
@Component
class ReconciliationMetrics {

  private static final Map<String, ToLongFunction<Balance>> OUTCOMES =
      Map.of(
          "sent",
          Balance::sent,
          "waiting",
          Balance::waiting,
          "dead_letter",
          Balance::deadLetters,
          "not_sent",
          Balance::notSent,
          "missing",
          Balance::missing);

  private final ReconciliationReports reports;
  private volatile @Nullable ReconciliationReport latest;

  ReconciliationMetrics(
      ReconciliationReports reports, ReconciliationSettings settings, MeterRegistry meters) {
    this.reports = reports;
    OUTCOMES.forEach(
        (outcome, count) ->
            gauge(
                    "notification.reconciliation.events",
                    report -> (double) count.applyAsLong(report.balance()))
                .description("Retained events that should cause an email, by outcome")
                .tag("outcome", outcome)
                .register(meters));
    gauge("notification.reconciliation.last_recovery", report -> unixTime(report.lastRecoveryAt()))
        .description("Unix time at which a missing event was last recovered; 0 if never")
        .baseUnit("seconds")
        .register(meters);
    gauge("notification.ledger.verified", report -> report.ledger().verified() ? 1 : 0)
        .description("0 while sending is suspended until the ledger is verified")
        .register(meters);
    gauge("notification.ledger.last_rewind", report -> unixTime(report.ledger().lastRewindAt()))
        .description("Unix time at which a database restore was last detected; 0 if never")
        .baseUnit("seconds")
        .register(meters);
    Gauge.builder(
            "notification.reconciliation.failing", () -> settings.enabled() && isFailing() ? 1 : 0)
        .description("1 while reconciliation is enabled and cannot run")
        .register(meters);
  }

  @Scheduled(fixedDelay = 10, timeUnit = TimeUnit.SECONDS)
  void sample() {
    try {
      latest = reports.of(null, null);
    } catch (DataAccessException | TransactionException e) {
      latest = null;
      throw e;
    }
  }

  private static double unixTime(@Nullable Instant time) {
    return time == null ? 0 : time.toEpochMilli() / 1000.0;
  }

  private boolean isFailing() {
    ReconciliationReport report = latest;
    return report == null || report.state() == State.FAILING;
  }

  private Gauge.Builder<?> gauge(String name, ToDoubleFunction<ReconciliationReport> value) {
    return Gauge.builder(
        name,
        () -> {
          ReconciliationReport report = latest;
          return report == null ? Double.NaN : value.applyAsDouble(report);
        });
  }
}
