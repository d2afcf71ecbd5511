package id.kabar.notification.operations.alerts;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.operations.alerts.Observation.Delay;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendLoopHealth;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.store.Overdue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Observes what delays the emails that this service has received. It never calls the provider. */
@Component
record SendingConditions(
    SendingState sending,
    Routes routes,
    Inbox inbox,
    FailedCalls failedCalls,
    LedgerCheckpoints ledger,
    SendLoopHealth loop) {

  /** Longer than greylisting lasts. */
  private static final Duration REFUSED_LATE_AFTER = Duration.ofMinutes(10);

  /** The flag is that of {@link Flow}. */
  record Observed(List<Observation> conditions, boolean latestEmailsFailed) {}

  Observed observe() {
    Optional<Overdue> inARow = failedCalls.inARow(REFUSED_LATE_AFTER);
    PendingEmails pending = inbox.pending();
    long minutes = Duration.ofMillis(pending.oldestMillis()).toMinutes();
    String age = minutes == 0 ? "." : "; the oldest has waited " + minutes + " min.";
    String waiting = "Waiting emails: " + pending.emails() + age;
    SendingStatus status = sending.refresh();
    List<Observation> found = new ArrayList<>(suspension(status, waiting));
    boolean unverified = ledger.state() == LedgerState.UNVERIFIED;
    found.add(new Observation(Alert.LEDGER_NOT_VERIFIED, unverified, waiting).delaying(null));
    found.add(Observation.ofLoop(Alert.SEND_LOOP_FAILING, loop.failures()));
    if (found.stream().allMatch(each -> each.delay() == null)) { // one incident for one cause
      found.add(lateEmails(status.reason() != null, inARow));
    }
    return new Observed(found, inARow.isPresent());
  }

  private Observation lateEmails(boolean suspended, Optional<Overdue> inARow) {
    Overdue late = inbox.overdueFor(Flow.LATE_AFTER, suspended);
    boolean slow = routes.primary().isSlow();
    boolean atProvider = slow || suspended || inARow.isPresent();
    return inARow
        .filter(refused -> late.count() == 0 && refused.count() >= FailedCalls.SEVERAL)
        .map(
            refused -> delay("Emails that the provider keeps refusing or deferring", refused, true))
        .orElse(
            delay(slow ? "Emails that wait for a slow provider" : "Late emails", late, atProvider));
  }

  private static Observation delay(String label, Overdue emails, boolean atProvider) {
    var late = Observation.counted(Alert.EMAILS_LATE, label, emails.count());
    return late.causing(
        new Delay(emails.since(), atProvider, late.alert().advice()), late.detail());
  }

  /** With a working fallback provider or a mere rate limit, only late emails are a delay. */
  private List<Observation> suspension(SendingStatus status, String waiting) {
    boolean fallback = routes.activeFallback().isPresent() && routes.fallbackFailure() == null;
    String detail = cause(status) + waiting;
    var observed =
        new Observation(Alert.SENDING_SUSPENDED, status.reason() != null && !fallback, detail);
    if (!observed.holds()) { // the failure of the fallback must not resolve its incident
      return List.of(observed, new Observation(Alert.FALLBACK_ACTIVE, fallback, detail));
    }
    boolean rateLimit = status.reason() == SuspensionReason.THROTTLED && !status.quota();
    String cause = status.describe().replaceFirst("\\.?$", ". ") + waiting;
    boolean paused = status.reason() == SuspensionReason.MANUAL;
    String fix = paused ? SendingStatus.HOW_TO_RESUME : observed.alert().advice();
    return List.of(
        rateLimit ? observed : observed.causing(new Delay(status.since(), !paused, fix), cause));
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
