package id.kabar.notification.recovery.reconciliation;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/** The reconciliation check of {@code kabar doctor}. */
@Component
class ReconciliationDiagnostic implements Diagnostic {

  private static final String MANUAL = "See docs/operations/reconciliation.md.";

  private final ReconciliationReports reports;

  ReconciliationDiagnostic(ReconciliationReports reports) {
    this.reports = reports;
  }

  @Override
  public String name() {
    return "reconciliation";
  }

  @Override
  public List<Finding> run() {
    ReconciliationReport report = reports.of(null, null);
    List<Finding> findings = new ArrayList<>();
    findings.add(
        switch (report.state()) {
          case OK ->
              Finding.ok(
                  "Running; " + report.balance().expected() + " events compared with the ledger.");
          case STARTING ->
              Finding.warning(
                  "The first run has not completed, or the outcomes in the shop's outbox have not been read since a restore.",
                  "Check again in a minute.");
          case DISABLED ->
              Finding.warning(
                  "Reconciliation is disabled, so lost events are not detected.",
                  "Set notification.reconciliation.enabled=true.");
          case FAILING ->
              Finding.error(
                  String.valueOf(report.problem()),
                  "Fix that cause; reconciliation resumes automatically. " + MANUAL);
        });
    if (report.balance().missing() > 0) {
      findings.add(
          Finding.error(
              report.balance().missing() + " events are missing and not yet recovered.",
              "List them with `kabar reconcile`. " + MANUAL));
    }
    if (report.gap() != null) {
      findings.add(
          Finding.warning(
              report.gap().describe() + ".",
              "Compare that period's orders with the provider's log. " + MANUAL));
    }
    if (!report.ledger().verified()) {
      findings.add(
          Finding.warning(
              "Sending is suspended until the ledger is verified after a restart.",
              "If this lasts more than a few seconds, fix the cause that `kabar reconcile` shows."));
    }
    return findings;
  }
}
