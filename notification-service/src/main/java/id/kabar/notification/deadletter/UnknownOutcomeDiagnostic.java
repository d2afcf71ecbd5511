package id.kabar.notification.deadletter;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import org.springframework.stereotype.Component;

/** Keeps {@code kabar doctor --strict} from vouching for emails that may not have been sent. */
@Component
record UnknownOutcomeDiagnostic(DeadLetterQueries queries) implements Diagnostic {

  @Override
  public String name() {
    return "outcomes";
  }

  @Override
  public List<Finding> run() {
    long open = queries.countPossiblyArrived();
    return open == 0
        ? List.of()
        : List.of(
            Finding.warning(
                "Emails with an unknown outcome: " + open + ".",
                "Resolve those that `kabar dead-letters list --state OPEN` marks with \"May have arrived\"."));
  }
}
