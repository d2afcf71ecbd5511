package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.AuditEntry;
import id.kabar.notification.deadletter.AuditLog;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.status.EmailFacts;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Closes an unknown outcome without another email, because a person knows that it arrived. */
@Component
public class Arrivals {

  private static final String RECORD =
      "update processed_event set confirmed_by = ? where event_id = ?";

  private final LockedEmails locked;
  private final Results results;
  private final JdbcClient jdbc;
  private final AuditLog audit;

  Arrivals(LockedEmails locked, Results results, JdbcClient jdbc, AuditLog audit) {
    this.locked = locked;
    this.results = results;
    this.jdbc = jdbc;
    this.audit = audit;
  }

  /** Takes a transaction for each, and returns how many it has closed. */
  public int confirmAll(List<DeadLetter> unknown, String operator, @Nullable String reason) {
    int arrived = 0;
    for (DeadLetter each : unknown) {
      try {
        if (each.orderId() != null
            && each.eventId() != null
            && confirm(each.orderId(), each.eventId(), operator, reason)) {
          arrived++;
        }
      } catch (RedeliveryRejected skipped) {
        // It was replayed or closed meanwhile, which the count shows.
      }
    }
    return arrived;
  }

  /** Returns false if it was already recorded as sent. Works while order-service is unavailable. */
  public boolean confirm(UUID order, UUID emailId, String operator, @Nullable String reason) {
    var recorded = new AtomicBoolean();
    locked.withoutEvents(
        order,
        emailId,
        emails -> {
          EmailFacts email = LockedEmails.find(emails, emailId);
          if (email.situation().isSuccess()) {
            return; // a colleague or a delivery report was faster
          }
          DeadLetter open =
              email
                  .openDeadLetter()
                  .filter(_ -> email.mayHaveArrived())
                  .orElseThrow(() -> new RedeliveryRejected(Obstacle.OUTCOME_KNOWN, email));
          // Sent at its attempt with the unknown outcome, as a delivery report would record it.
          if (!results.markSentByEvidence(emailId, "", Instant.EPOCH)) {
            throw new RedeliveryRejected(Obstacle.NO_ATTEMPT);
          }
          jdbc.sql(RECORD).params(operator, emailId).update();
          audit.record(new AuditEntry(operator, "ARRIVED", open.id(), null, 1, reason, null));
          recorded.set(true);
        });
    return recorded.get();
  }
}
