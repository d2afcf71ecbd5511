package id.kabar.operators;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.List;

/** Checks that no operator account has a password that is easy to guess. */
final class OperatorAccountsDiagnostic implements Diagnostic {

  private static final int MINIMUM_LENGTH = 16;

  private final OperatorSettings settings;

  OperatorAccountsDiagnostic(OperatorSettings settings) {
    this.settings = settings;
  }

  @Override
  public String name() {
    return "operators";
  }

  /** Does not name the account, because read-only accounts can see the result. */
  @Override
  public List<Finding> run() {
    boolean weak =
        settings.all().values().stream()
            .anyMatch(user -> user.password().length() < MINIMUM_LENGTH);
    return List.of(
        weak
            ? Finding.warning(
                "An operator password is shorter than " + MINIMUM_LENGTH + " characters.",
                "Use long random values for operator.password and operator.users.*.password.")
            : Finding.ok("Operator passwords are long or hashed."));
  }
}
