package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.bounces.BounceMailbox;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Shows in {@code kabar doctor} whether Kabar learns of bounces. */
@Component
record BounceDiagnostic(
    BounceMailbox mailbox, MailboxReports reports, ReportReaders webhooks, LedgerCheckpoints ledger)
    implements Diagnostic {

  private static final String MANUAL = "See docs/guides/delivery-reports.md.";

  @Override
  public String name() {
    return "bounces";
  }

  @Override
  public List<Finding> run() {
    return List.of(mailbox.isConfigured() ? ofMailbox() : withoutMailbox());
  }

  private Finding ofMailbox() {
    if (ledger.isBeingChecked()) {
      return Finding.warning(
          "The mailbox is not being read yet. After a start or a restore, Kabar first checks its ledger.",
          "Check again in a minute. `kabar reconcile` shows what that check waits for.");
    }
    return reports.stalledSince().map(BounceDiagnostic::ofStall).orElseGet(this::ofLatestPoll);
  }

  private static Finding ofStall(Instant since) {
    return Finding.warning(
        "Reading the mailbox has made no progress since "
            + since.truncatedTo(ChronoUnit.SECONDS)
            + ", so new bounces may be missing.",
        "After a start, a large mailbox may only need more time. Otherwise check the mail server and notification-service's log.");
  }

  private Finding ofLatestPoll() {
    if (!reports.wasPolled()) {
      return Finding.warning(
          "The first poll of the mailbox has not ended yet. It reads the bounces of 30 days.",
          "Check again in a minute.");
    }
    return reports
        .failure()
        .map(
            cause ->
                Finding.error(
                    "The mailbox cannot be read, so new bounces are not shown. "
                        + cause.getMessage(),
                    "Check the mail server, and the URL and login in email.bounces.*. Kabar tries again at "
                        + reports.nextPollAt().truncatedTo(ChronoUnit.SECONDS)
                        + ", or after a restart. "
                        + MANUAL))
        .orElseGet(this::ofSuccessfulPoll);
  }

  private Finding ofSuccessfulPoll() {
    List<Long> uids = reports.passedOver();
    return uids.isEmpty()
        ? Finding.ok("The mailbox was read.")
        : Finding.warning(
            "The mailbox was read, except for the messages with the UIDs "
                + StringUtils.truncate(uids.toString())
                + ", which may be bounces.",
            "The mail server's log shows why it fails to return them. Kabar retries each for three days. Before you delete one, check whether it is a bounce.");
  }

  /** Not a warning, because the emails are sent all the same. */
  private Finding withoutMailbox() {
    return Finding.ok(
        webhooks.anyEnabled()
            ? "The credentials of a provider's webhook are set."
            : "Neither a mailbox nor a webhook is set, so an email that bounces later stays sent. "
                + MANUAL);
  }
}
