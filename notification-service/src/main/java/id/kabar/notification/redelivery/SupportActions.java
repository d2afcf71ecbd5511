package id.kabar.notification.redelivery;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.deadletter.AuditEntry;
import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.Refusal;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.operator.Problems;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * What support staff may do with the dead letter of one email. Every method runs in the caller's
 * transaction, which begins with {@link #lock}.
 */
@Component
public class SupportActions {

  private static final String LOCK =
      "select from processed_event where event_id = ? for no key update";
  private static final String RECORD_REQUEST =
      "insert into replay_request (key, letter_id) values (?, ?)";
  private static final String RECORD_CONFIRMATION =
      "update processed_event set confirmed_by = ? where event_id = ?";
  private static final String WAS_REQUESTED =
      "select exists (select from replay_request where key = ? and letter_id = ?)";

  private final JdbcClient jdbc;
  private final Replays replays;
  private final Results results;
  private final AuditLog audit;

  SupportActions(JdbcClient jdbc, Replays replays, Results results, AuditLog audit) {
    this.jdbc = jdbc;
    this.replays = replays;
    this.results = results;
    this.audit = audit;
  }

  /** Locks the ledger row, which delivery reports also lock before the dead letter. */
  public void lock(UUID email) {
    jdbc.sql(LOCK).param(email).query().listOfRows();
  }

  public boolean wasReplayed(DeadLetter deadLetter, UUID key) {
    return jdbc.sql(WAS_REQUESTED).params(key, deadLetter.id()).query(Boolean.class).single();
  }

  /** Replays it by force: the caller has checked for an unknown outcome, and applied the limits. */
  public void replay(DeadLetter deadLetter, UUID key, String operator, String reason) {
    Refusal refusal = replays.replay(deadLetter, operator, reason).orElse(null);
    if (refusal != null) {
      // The refusal's own explanation is written for operators.
      throw Problems.of(
          HttpStatus.CONFLICT,
          refusal.problem(),
          "This email has changed in the meantime. Check its history first.");
    }
    jdbc.sql(RECORD_REQUEST).params(key, deadLetter.id()).update();
  }

  /** Records the email as sent at its attempt with the unknown outcome, as a report would. */
  public void confirmArrival(DeadLetter deadLetter, String operator, @Nullable String reason) {
    if (!results.markSentByEvidence(requireNonNull(deadLetter.eventId()), "", Instant.EPOCH)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "outcome-not-unknown",
          "Kabar has no record of an attempt to send this email. An operator can discard it.");
    }
    jdbc.sql(RECORD_CONFIRMATION).params(operator, deadLetter.eventId()).update();
    audit.record(new AuditEntry(operator, "ARRIVED", deadLetter.id(), null, 1, reason, null));
  }
}
