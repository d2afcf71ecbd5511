package id.kabar.notification.store;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import id.kabar.support.database.PoolTimeouts;
import id.kabar.support.database.ServerErrors;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Describes database failures for the log and for operators. */
public final class DatabaseErrors {

  private DatabaseErrors() {}

  /** Names this service's database and the error, if it has rejected a statement. */
  public static Optional<String> rejection(Exception failure) {
    return ServerErrors.rejection("notifications", failure);
  }

  /** Why a step failed. The message of another exception could quote an event. */
  public static String explain(RuntimeException failure) {
    return failure instanceof DataAccessException || failure instanceof TransactionException
        ? rejection(failure)
            .orElseGet(() -> "A request to the notifications database failed: " + describe(failure))
        : "See notification-service's log for this " + failure.getClass().getSimpleName();
  }

  /** PostgreSQL's error, or else the root cause's first line. */
  public static String describe(Exception failure) {
    return ServerErrors.quote(failure).orElseGet(() -> describeRootCause(failure));
  }

  private static String describeRootCause(Exception failure) {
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
