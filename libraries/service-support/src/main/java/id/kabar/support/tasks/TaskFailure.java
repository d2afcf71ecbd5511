package id.kabar.support.tasks;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import id.kabar.support.database.ServerErrors;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;

/**
 * Why a run has failed.
 *
 * @param cause without customer data
 */
public record TaskFailure(Kind kind, String cause) {

  /** A lost connection, a rejected login, a full disk, a shutdown or a read-only database. */
  private static final String OUTAGE_STATES = "(08|28)...|53[13]00|57P..|25006";

  public enum Kind {
    /** A database, Kafka or order-service is unavailable. */
    OUTAGE,
    /** A server that is available has rejected the task's request. */
    REJECTED,
    UNEXPECTED
  }

  public static TaskFailure of(Throwable failure) {
    if (causes(failure).filter(KnownFailure.class::isInstance).findFirst().orElse(null)
        instanceof KnownFailure known) {
      return new TaskFailure(known.isOutage() ? Kind.OUTAGE : Kind.REJECTED, known.summary());
    }
    Throwable root = getMostSpecificCause(failure);
    if (causes(failure).anyMatch(TaskFailure::isDatabaseOutage)) {
      String cause = ServerErrors.quote(failure).orElseGet(root::toString);
      return new TaskFailure(Kind.OUTAGE, "The database is unavailable: " + cause);
    }
    return ServerErrors.quote(failure)
        .map(error -> new TaskFailure(Kind.REJECTED, "The database returned an error: " + error))
        .orElseGet(() -> new TaskFailure(Kind.UNEXPECTED, root.getClass().getName()));
  }

  private static boolean isDatabaseOutage(Throwable cause) {
    return switch (cause) {
      case CannotGetJdbcConnectionException _,
          CannotCreateTransactionException _,
          SQLTransientConnectionException _ ->
          true;
      case SQLException sql -> String.valueOf(sql.getSQLState()).matches(OUTAGE_STATES);
      default -> false;
    };
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(20);
  }
}
