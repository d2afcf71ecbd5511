package id.kabar.notification.store;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import id.kabar.support.database.PoolTimeouts;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/** Describes database failures for the log. */
public final class DatabaseErrors {

  private DatabaseErrors() {}

  /** The root cause's first line: PostgreSQL's further lines can quote customer data. */
  public static String describe(Exception failure) {
    Throwable cause = getMostSpecificCause(failure);
    String message = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
    return (PoolTimeouts.isPoolBusy(failure) ? "No connection was free: " : "")
        + message.lines().findFirst().orElse("")
        + sqlState(failure).map(state -> " (SQL state " + state + ")").orElse("");
  }

  public static Optional<String> sqlState(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql && sql.getSQLState() != null) {
        return Optional.of(sql.getSQLState());
      }
    }
    return Optional.empty();
  }
}
