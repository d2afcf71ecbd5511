package id.kabar.operators.diagnostics;

import java.util.List;
import java.util.function.Supplier;

/** Names the periodic tasks of this instance that keep failing. */
public record TaskDiagnostic(Supplier<List<String>> failing) implements Diagnostic {

  private static final String FIX =
      "Fix that cause. The task's next successful run clears this finding.";

  @Override
  public String name() {
    return "tasks";
  }

  @Override
  public List<Finding> run() {
    return failing.get().stream().map(problem -> Finding.error(problem, FIX)).toList();
  }
}
