package id.kabar.model;

import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import id.kabar.model.Faults.Fault;
import id.kabar.model.SimulatedProvider.Message;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.bounces.MailboxAction;
import id.kabar.notification.recovery.deliveryreports.MailboxReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The shop's mailbox, which keeps its bounces through every restore of Kabar. */
final class Bounces {

  private final World world;
  private final Guarantees guarantees;
  private final List<DeliveryReport> mailbox = new ArrayList<>();

  Bounces(World world, Guarantees guarantees) {
    this.world = world;
    this.guarantees = guarantees;
  }

  void arrive(Step step) {
    step.pick(world.provider.accepted().reversed())
        .ifPresent(
            message -> {
              guarantees.duplicates.noteNotArrived(message);
              guarantees.faults.note(message.email(), Fault.NOT_ARRIVED);
              mailbox.add(
                  MailboxAction.FAILED.report(
                      message.key(), world.time.instant(), ReportKind.BOUNCED, ""));
            });
    read();
  }

  /** As every instance does after its start. */
  void read() {
    Instant since = world.time.instant().minus(MailboxReports.LOOK_BACK);
    mailbox.stream().filter(report -> report.at().isAfter(since)).forEach(this::read);
  }

  private void read(DeliveryReport report) {
    EmailName email = guarantees.ledger.nameOf(report.eventId());
    Message latest = world.provider.accepted(email).getLast();
    boolean closedByResend =
        latest.at().isAfter(report.at())
            && !latest.key().equals(report.eventId())
            && guarantees.duplicates.hasArrived(latest)
            && !guarantees.ledger.hasOpenBounce(email);
    // Limit: a bounce whose resend is lost opens a dead letter, unless its row has resolved that.
    boolean mayOpen = !guarantees.ledger.hasBounceResolvedSince(report.eventId(), report.at());
    guarantees.resends.noteFailureReported(email);
    Object reader = world.notificationService.beans().getBean("mailboxReports");
    invokeMethod(reader, "add", report);
    guarantees.ledger.check(); // reads the dead letters again
    Guarantee.RESENT_BOUNCE_STAYS_CLOSED.require(
        !closedByResend
            || !guarantees.ledger.hasOpenBounce(email)
            || (mayOpen
                && guarantees.views.bouncesNeedConfirmation(guarantees.ledger.bounces(email))),
        report::toString);
  }
}
