package id.kabar.notification.store;

import org.springframework.core.NestedExceptionUtils;

/** Describes database failures for the log. */
public final class DatabaseErrors {

  private DatabaseErrors() {}

  /** Returns the first line of the root cause; later lines may quote rows with customer data. */
  public static String describe(RuntimeException failure) {
    return NestedExceptionUtils.getMostSpecificCause(failure)
        .toString()
        .lines()
        .findFirst()
        .orElseThrow();
  }
}
