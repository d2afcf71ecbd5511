package id.kabar.support.database;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Quotes the errors that PostgreSQL returns, without the parts that can hold customer data. */
public final class ServerErrors {

  /** A data exception quotes the value, and PL/pgSQL raises any text, also with other states. */
  private static final String PRIVATE_MESSAGE = "(22|P0)...";

  /** A lost connection, a deadlock, a timeout or a shutdown. */
  private static final String TEMPORARY = "(08|40|57)...|55P03";

  private ServerErrors() {}

  /** The SQL state and the primary message; empty unless PostgreSQL has returned an error. */
  public static Optional<String> quote(Throwable failure) {
    return find(failure).map(ServerErrors::text);
  }

  /** Names the database and its error, unless the failure is one that a retry usually ends. */
  public static Optional<String> rejection(String database, Throwable failure) {
    return find(failure)
        .filter(error -> !String.valueOf(error.getSQLState()).matches(TEMPORARY))
        .map(error -> "The " + database + " database returned an error: " + text(error));
  }

  private static Optional<ServerErrorMessage> find(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(20)
        .filter(PSQLException.class::isInstance)
        .flatMap(cause -> Stream.ofNullable(((PSQLException) cause).getServerErrorMessage()))
        .findFirst();
  }

  private static String text(ServerErrorMessage error) {
    String state = String.valueOf(error.getSQLState());
    return state.matches(PRIVATE_MESSAGE) || "exec_stmt_raise".equals(error.getRoutine())
        ? "SQL state " + state + " (see PostgreSQL's log for the message)"
        : String.valueOf(error.getMessage()).replace('\n', ' ') + " (SQL state " + state + ")";
  }
}
