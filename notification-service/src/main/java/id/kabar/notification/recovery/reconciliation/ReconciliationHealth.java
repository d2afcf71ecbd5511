package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.sending.state.LoopHealth;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/** Adds the failure of reconciliation to the sending status. */
@Component
record ReconciliationHealth(OverdueEvents events) implements LoopHealth {

  @Override
  public List<String> failures() {
    try {
      return events.reconciliationFailure().stream().toList();
    } catch (DataAccessException e) { // an operator must still be able to pause and resume
      return List.of("Failed to read the state of reconciliation: " + Reconciler.causeOf(e));
    }
  }
}
