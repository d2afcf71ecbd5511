package id.kabar.operators.diagnostics;

import java.util.List;

/**
 * A read-only check of a running service. {@code GET /diagnostics} runs every bean of this type.
 */
public interface Diagnostic {

  /** What is checked, in lower case, such as {@code database}. */
  String name();

  /** Runs the check. An exception is reported as an error with its root cause. */
  List<Finding> run();
}
