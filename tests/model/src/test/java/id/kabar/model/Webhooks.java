package id.kabar.model;

import static org.springframework.test.util.ReflectionTestUtils.invokeMethod;

import id.kabar.model.Faults.Fault;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import java.util.List;
import java.util.UUID;

/** The provider's delivery reports. */
final class Webhooks {

  private final World world;
  private final Guarantees guarantees;

  Webhooks(World world, Guarantees guarantees) {
    this.world = world;
    this.guarantees = guarantees;
  }

  void report(Step step, ReportKind kind) {
    step.pick(world.provider.accepted().reversed())
        .ifPresent(
            message -> {
              if (kind != ReportKind.DELIVERED) {
                guarantees.duplicates.noteNotArrived(message);
                guarantees.faults.note(message.email(), Fault.NOT_ARRIVED);
                guarantees.resends.noteFailureReported(message.email());
              }
              add(message.id(), message.key(), kind);
            });
  }

  /** Limit: while an outcome is unknown, another installation's report counts as evidence. */
  void reportOfAnotherInstallation(Step step) {
    step.pick(List.copyOf(world.relay.emails().keySet()).reversed())
        .ifPresent(
            event -> {
              EmailName email = guarantees.ledger.nameOf(event);
              if (guarantees.faults.obscure(email) || guarantees.ledger.claimed().contains(email)) {
                guarantees.ledger.permitAsSent(event);
                guarantees.accounts.noteDiscarded(event);
              }
              add("staging-" + world.time.millis(), event, ReportKind.DELIVERED);
            });
  }

  private void add(String message, UUID event, ReportKind kind) {
    var report = new DeliveryReport(message + kind, kind, world.time.instant(), message, event, "");
    invokeMethod(
        world.notificationService.beans().getBean("deliveryReports"), "add", List.of(report));
  }
}
