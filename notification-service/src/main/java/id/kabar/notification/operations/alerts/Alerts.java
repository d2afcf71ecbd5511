package id.kabar.notification.operations.alerts;

import id.kabar.notification.operations.alerts.Incidents.Message;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.support.tasks.PeriodicTasks;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Observes the conditions and posts each message at least once. The tasks are separate, so that a
 * slow order-service or webhook delays only its own.
 */
@Component
class Alerts {

  private static final Logger log = LoggerFactory.getLogger(Alerts.class);

  private final SendingConditions sending;
  private final ArrivalConditions arrival;
  private final FailureConditions failures;
  private final BackupAge backup;
  private final Incidents incidents;
  private final ChatWebhook webhook;
  private final DatabaseOutage outage;

  Alerts(
      SendingConditions sending,
      ArrivalConditions arrival,
      FailureConditions failures,
      BackupAge backup,
      Incidents incidents,
      ChatWebhook webhook,
      DatabaseOutage outage) {
    this.sending = sending;
    this.arrival = arrival;
    this.failures = failures;
    this.backup = backup;
    this.incidents = incidents;
    this.webhook = webhook;
    this.outage = outage;
  }

  @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
  void observeEmails() {
    run(
        () -> sending.observe().conditions().forEach(this::record),
        () -> failures.ofEmails().forEach(this::record),
        incidents::mentionRefusedEmails,
        () -> record(backup.observe()));
  }

  @Scheduled(fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
  void observeOrders() {
    run(() -> arrival.observe().forEach(this::record), this::observeRejections);
  }

  private void observeRejections() {
    Optional<RejectedReports> rejected = failures.rejectedReports();
    rejected.flatMap(failures::ofReports).ifPresent(this::record);
    failures
        .wrongAddresses(
            rejected
                .map(RejectedReports::wrongRecipients)
                .orElse(RejectedReports.WrongRecipients.NONE))
        .ifPresent(
            wrong -> {
              Observation rate = failures.ofRate(wrong);
              if (rate.holds() || rejected.isPresent()) { // a partial count ends no incident
                record(rate);
              }
              incidents.mention(wrong);
            });
  }

  /** One message per run, because Slack accepts about one per second. */
  @Scheduled(fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
  void postNext() {
    run(() -> outage.watch(() -> incidents.claim().ifPresent(this::post)), outage::postIfDue);
  }

  /** Posted before recorded: a crash in between repeats the message; the reverse would lose it. */
  private void post(Message message) {
    try {
      webhook.post(message.text());
      incidents.markPosted(message);
      log.info("Posted a message of alert {}", message.alert());
    } catch (PostFailed e) {
      if (!incidents.failure().equals(Optional.ofNullable(e.getMessage()))) {
        log.warn("Failed to post alert {}: {}; retrying", message.alert(), e.getMessage());
      }
      incidents.retryLater(message, e);
    }
  }

  private void record(Observation observed) {
    outage.watch(() -> incidents.record(observed));
  }

  private void run(Runnable... steps) {
    if (webhook.isConfigured()) {
      PeriodicTasks.runIndependently(steps);
    }
  }
}
