package id.kabar.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/** The bean that finds what became of the application's emails. */
public class EmailStatuses {

  private static final String QUERY =
      """
      select id, lower(status) as status, error, OUTCOME as outcome,
             coalesce(processed_at, created_at) as changed_at
      from kabar_outbox
      where reference_digest = ? and type = 'email'
      order by id
      """;

  private final ObjectProvider<Databases> databases;

  EmailStatuses(ObjectProvider<Databases> databases) {
    this.databases = databases;
  }

  /** Returns the emails whose reference is this number, as {@link #of(String)} does. */
  public List<EmailStatus> of(long reference) {
    return of(Long.toString(reference));
  }

  /**
   * Returns one entry per email and recipient with this reference, oldest first. An empty list
   * means "unknown": Kabar deletes done rows after seven days, and a disabled starter or direct
   * mode writes none.
   *
   * @throws org.springframework.dao.DataAccessException if the table is unreadable or lacks {@code
   *     reference_digest}
   */
  public List<EmailStatus> of(String reference) {
    Databases configured = databases.getIfAvailable();
    if (configured == null) {
      return List.of();
    }
    ConnectionCallback<List<EmailStatus>> find = connection -> find(connection, reference);
    return Objects.requireNonNull(new JdbcTemplate(configured.dataSource()).execute(find));
  }

  private static List<EmailStatus> find(Connection connection, String reference)
      throws SQLException {
    Dialect dialect = Dialect.of(connection);
    // The column outcome is optional too.
    for (String outcome :
        List.of("outcome", "case when lower(status) = 'done' then 'unknown' end")) {
      try {
        String sql = QUERY.replace("OUTCOME", outcome);
        return Dialect.query(connection, sql, row -> read(row, dialect), Rows.digest(reference));
      } catch (SQLException failure) {
        if (!Dialect.isMissingColumn(failure)) {
          throw failure;
        }
      }
    }
    throw new InvalidDataAccessResourceUsageException(
        "The table kabar_outbox lacks the column reference_digest. "
            + (dialect == Dialect.H2
                ? "Create it with " + dialect.script("")
                : "Run " + dialect.script("add-digest-"))
            + " from the starter's jar.");
  }

  private static EmailStatus read(ResultSet row, Dialect dialect) throws SQLException {
    String error = row.getString("error");
    // The outcome's name, the event's id and, for "attention", a reason
    String[] outcome = Objects.toString(row.getString("outcome"), "").split(" ", 3);
    // The outcome wins, because an erasure or a recovery also changes the row of a sent email.
    EmailState state =
        outcome[0].isEmpty()
            ? stateOfRow(row.getString("status"), error)
            : stateOfOutcome(outcome[0]);
    String reason =
        switch (state) {
          case WAITING, REJECTED -> error;
          case NEEDS_ATTENTION -> outcome.length == 3 ? outcome[2] : null;
          default -> null;
        };
    return new EmailStatus(row.getLong("id"), state, dialect.instant(row, "changed_at"), reason);
  }

  private static EmailState stateOfRow(String status, @Nullable String error) {
    return switch (status) {
      case "waiting" -> EmailState.WAITING;
      case "failed" -> EmailState.REJECTED;
      // The error "expired" only means that Kabar has removed a secret's payload.
      case "done" -> "erased".equals(error) ? EmailState.ERASED : EmailState.ACCEPTED;
      default -> EmailState.UNKNOWN;
    };
  }

  private static EmailState stateOfOutcome(String outcome) {
    return switch (outcome) {
      case "sent" -> EmailState.SENT;
      case "failed" -> EmailState.FAILED;
      case "attention" -> EmailState.NEEDS_ATTENTION;
      case "discarded" -> EmailState.DISCARDED;
      case "erased" -> EmailState.ERASED;
      default -> EmailState.UNKNOWN;
    };
  }
}
