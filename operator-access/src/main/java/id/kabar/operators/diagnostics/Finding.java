package id.kabar.operators.diagnostics;

import org.jspecify.annotations.Nullable;

/**
 * One result of a check. It never contains a secret or a customer's address.
 *
 * @param fix what the operator should do; null if the severity is {@code OK}
 */
public record Finding(Severity severity, String message, @Nullable String fix) {

  public static Finding ok(String message) {
    return new Finding(Severity.OK, message, null);
  }

  public static Finding warning(String message, String fix) {
    return new Finding(Severity.WARNING, message, fix);
  }

  public static Finding error(String message, String fix) {
    return new Finding(Severity.ERROR, message, fix);
  }
}
