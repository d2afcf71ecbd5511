package id.kabar.orders.intake.recovery;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import org.springframework.stereotype.Component;

/** Names the period that a restore has left unchecked, until an operator accepts it. */
@Component
record RestoreDiagnostic(RecoveryState state) implements Diagnostic {

  @Override
  public String name() {
    return "restore";
  }

  @Override
  public List<Finding> run() {
    if (state.hasTable() && !state.isCompared()) {
      return List.of(
          Finding.warning(
              "Kabar has not compared the shop's outbox since the restore, so it does not know yet what is lost.",
              "Make the table readable; recovery then continues automatically. If the shop's database is gone, unset orders.shop-outbox.url."));
    }
    return state.unchecked().stream()
        .map(
            period ->
                Finding.warning(
                    "A restore may have lost reports from "
                        + period.from()
                        + " to "
                        + period.to()
                        + " that Kabar cannot check, such as those over HTTP.",
                    "Unless sending is paused, run `kabar notifications pause --reason restore`. Only then have the shop report that period again, and run `kabar reconcile --finish-restore`. If a restore on one server has paused sending, finish with `kabar restore FILE --continue` instead."))
        .toList();
  }
}
