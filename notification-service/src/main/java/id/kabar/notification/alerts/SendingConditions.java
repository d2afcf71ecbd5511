package id.kabar.notification.alerts;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.store.Overdue;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/** Observes what delays the emails that this service has received. It never calls the provider. */
@Component
record SendingConditions(
    SendingState sending,
    Routes routes,
    Inbox inbox,
    FailedCalls failedCalls,
    LedgerCheckpoints ledger) {

  /** Longer than greylisting lasts. */
  private static final Duration REFUSED_LATE_AFTER = Duration.ofMinutes(10);

  /** Whether several recipients' calls in a row have failed, whatever the replies said. */
  boolean latestEmailsFailed() {
    return failedCalls.inARow(REFUSED_LATE_AFTER).isPresent();
  }

  List<Observation> observe() {
    PendingEmails pending = inbox.pending();
    long minutes = Duration.ofMillis(pending.oldestMillis()).toMinutes();
    String age = minutes == 0 ? "." : "; the oldest has waited " + minutes + " min.";
    String waiting = "Waiting emails: " + pending.emails() + age;
    Observation suspended = suspension(sending.refresh(), waiting);
    Observation unverified =
        new Observation(
                Alert.LEDGER_NOT_VERIFIED, ledger.state() == LedgerState.UNVERIFIED, waiting)
            .delaying(null);
    if (suspended.delay() != null || unverified.holds()) {
      return List.of(suspended, unverified); // late emails would be a second incident for one cause
    }
    return List.of(suspended, unverified, lateEmails(suspended.holds()));
  }

  private Observation lateEmails(boolean suspended) {
    Overdue late = inbox.overdueFor(Flow.LATE_AFTER, suspended);
    return failedCalls
        .inARow(REFUSED_LATE_AFTER)
        .filter(refused -> late.count() == 0 && refused.count() >= FailedCalls.SEVERAL)
        .map(refused -> delay("Emails that the provider keeps refusing or deferring", refused))
        .orElse(delay("Late emails", late));
  }

  private static Observation delay(String label, Overdue emails) {
    return Observation.counted(Alert.EMAILS_LATE, label, emails.count()).delaying(emails.since());
  }

  /** With a fallback provider or a mere rate limit, only late emails are a delay. */
  private Observation suspension(SendingStatus status, String waiting) {
    boolean fallback = routes.activeFallback().isPresent();
    String detail =
        cause(status) + (fallback ? "Emails go through the fallback provider. " : "") + waiting;
    var observed = new Observation(Alert.SENDING_SUSPENDED, status.reason() != null, detail);
    boolean rateLimit = status.reason() == SuspensionReason.THROTTLED && !status.quota();
    String cause = status.describe().replaceFirst("\\.?$", ". ") + waiting;
    return fallback || rateLimit ? observed : observed.delaying(status.since(), cause);
  }

  /** Not the status's own description, which quotes the provider or the operator. */
  private static String cause(SendingStatus status) {
    return switch (status.reason()) {
      case null -> "";
      case OUTAGE -> "The provider is unavailable. ";
      case REFUSED -> "The provider rejects the account. ";
      case THROTTLED -> "The provider's quota or rate limit is reached. ";
      case MANUAL -> "An operator or a restore paused it. ";
    };
  }
}
