package id.kabar.notification.inbox;

import id.kabar.notification.inbox.FailedCall.Sharing;
import id.kabar.notification.store.DatabaseErrors;
import id.kabar.notification.store.Overdue;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/**
 * Compares the failed calls of all instances. An unexplained SMTP refusal or deferral that several
 * recipients got is a <i>shared refusal</i>: either a limit of the server, or several mistyped
 * addresses. Its emails are marked, and retried for 26 hours. {@code Diagnosis.sharing} decides
 * which replies can be shared.
 */
@Component
public class FailedCalls {

  private static final Logger log = LoggerFactory.getLogger(FailedCalls.class);

  /** This many failing recipients indicate a common cause. */
  public static final int SEVERAL = 3;

  /** Outlasts a daily limit. */
  public static final Duration RETRY_PERIOD = Duration.ofHours(26);

  public static final Duration MAX_PAUSE = Duration.ofHours(1);

  /** Otherwise concurrent failures would not count each other. */
  private static final String LOCK = "select pg_advisory_xact_lock(hashtext('failed_call'))";

  /**
   * An email has no ledger row before its first claim. Inserting one that exists would wait for the
   * writer of its result, which locks the inbox second.
   */
  private static final String ADD_TO_LEDGER =
      """
      select add_waiting_to_ledger(event_id)
      from (select event_id from inbox i
            where event_id = any(:emails)
              and not exists (select from processed_event where event_id = i.event_id offset 0)
            for update skip locked) waiting
      """;

  private static final String RECORD = SqlFile.read(FailedCalls.class, "record-failed-call.sql");
  private static final String MARK_SHARED = SqlFile.read(FailedCalls.class, "mark-shared.sql");
  private static final String SHARED_FOR = SqlFile.read(FailedCalls.class, "shared-for.sql");
  private static final String IN_A_ROW = SqlFile.read(FailedCalls.class, "failures-in-a-row.sql");
  private static final String REFUSED = SqlFile.read(FailedCalls.class, "count-refused.sql");
  private static final String SIGNATURES =
      SqlFile.read(FailedCalls.class, "signatures-of-rejection.sql");
  private static final String CORRECTED = SqlFile.read(FailedCalls.class, "retry-corrected.sql");
  private static final String STOP = SqlFile.read(FailedCalls.class, "stop-retries.sql");

  private final QueueStatements statements;

  FailedCalls(QueueStatements statements) {
    this.statements = statements;
  }

  /** Stores a call. It never fails, because the result of the call must be recorded regardless. */
  public RefusalMark record(FailedCall call) {
    Map<String, @Nullable Object> parameters = new HashMap<>();
    parameters.put("event", call.eventId());
    parameters.put("recipient", call.recipient());
    parameters.put("blamesRecipient", call.blamesRecipient());
    parameters.put("signature", call.signature());
    parameters.put("witness", call.witness());
    parameters.put("onlyInARow", call.sharing() == Sharing.IN_A_ROW);
    parameters.put("several", SEVERAL);
    parameters.put("period", RETRY_PERIOD.toString());
    try {
      if (call.sharing() == Sharing.NEVER) {
        statements.update(RECORD, parameters);
        return RefusalMark.NONE;
      }
      List<String> sql = List.of(LOCK, RECORD, MARK_SHARED, SHARED_FOR);
      return statements.query(sql, parameters, (row, _) -> markOfAge(row.getLong(1))).stream()
          .findFirst()
          .orElse(RefusalMark.NONE);
    } catch (DataAccessException e) {
      log.warn("Failed to compare a failed call with others: {}", DatabaseErrors.describe(e));
      // In doubt, the email is retried.
      return call.sharing() == Sharing.NEVER ? RefusalMark.NONE : new RefusalMark.First();
    }
  }

  /** The statements share a transaction and its time, so a mark that they set has no age. */
  private static RefusalMark markOfAge(long millis) {
    return millis == 0
        ? new RefusalMark.First()
        : new RefusalMark.Repeated(Duration.ofMillis(millis));
  }

  /**
   * Empty unless the calls for several recipients have failed since a customer's email was last
   * accepted. Counts their emails that have waited for this long, with no recipient to blame.
   */
  public Optional<Overdue> inARow(Duration time) {
    Map<String, ?> parameters = Map.of("time", time.toString(), "several", SEVERAL);
    return statements.query(IN_A_ROW, parameters, new DataClassRowMapper<>(Overdue.class)).stream()
        .findFirst();
  }

  /** The signatures of the latest calls whose failure was stored with this text. */
  public List<Integer> signaturesOf(String rejection) {
    return statements.query(SIGNATURES, Map.of("rejection", rejection), (row, _) -> row.getInt(1));
  }

  public RefusedEmails refused() {
    return statements
        .query(REFUSED, Map.of(), new DataClassRowMapper<>(RefusedEmails.class))
        .getFirst();
  }

  /** Ends the pauses of these orders' emails. Returns the orders that have a call in flight. */
  public List<UUID> retryNow(Collection<UUID> orders) {
    Map<String, ?> parameters = Map.of("orders", orders.toArray(UUID[]::new));
    return statements.query(CORRECTED, parameters, (row, _) -> row.getObject(1, UUID.class));
  }

  /**
   * Makes a marked email, or the resend that waits in its place, a dead letter, in the caller's
   * transaction.
   *
   * @param emails the original email of one event, and its resends
   * @return whether one was stopped
   */
  public boolean stopRetries(List<UUID> emails) {
    Map<String, ?> parameters = Map.of("emails", emails.toArray(UUID[]::new));
    return statements
        .query(List.of(ADD_TO_LEDGER, STOP), parameters, (row, _) -> row.getBoolean(1))
        .contains(true);
  }
}
