package id.kabar.notification.status;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.status.OrderRecords.Attempt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the recipient of one call to a provider. The call read its address at some
 * time between {@code start} and {@code end}.
 *
 * @param recipientHash null after a crash or a restore, and from versions up to 0.14.0
 */
record RecordedCall(@Nullable Short recipientHash, Instant start, Instant end) {

  /** The next call of a waiting email, which no recorded correction can follow. */
  private static final RecordedCall NEXT = new RecordedCall(null, Instant.MAX, Instant.MAX);

  /**
   * The calls that decide where an email went: the accepted one, each with an unknown outcome, and
   * for an unsent email the last or the next one. They have this order, and there is at least one.
   */
  static List<RecordedCall> of(StoredEmail email, OrderRecords records) {
    Optional<DeadLetter> deadLetter = records.deadLetterOf(email.eventId());
    Instant sentAt = email.sentAt();
    List<RecordedCall> calls = new ArrayList<>();
    RecordedCall last = null;
    int recorded = 0;
    Instant since = email.createdAt();
    for (Attempt attempt : records.attemptsOf(email.eventId())) {
      recorded = Math.max(recorded, attempt.number());
      if (attempt.provider() != null) {
        last = new RecordedCall(attempt.recipientHash(), since, attempt.at());
        if (attempt.outcomeUnknown() && (sentAt != null || email.outcomeUnknown())) {
          calls.add(last);
        }
        since = attempt.recipientHash() == null ? since : attempt.at();
      }
    }
    if (sentAt != null) {
      // Otherwise a delivery report or a person has confirmed one of the unknown outcomes.
      if (email.recipientHash() != null || email.attempts() > recorded || calls.isEmpty()) {
        // A bounce keeps the wider period, so that a correction resends it in case of doubt.
        boolean bounced = deadLetter.filter(it -> it.cause().isReported()).isPresent();
        if (!bounced && since.equals(email.createdAt())) {
          since = requireNonNullElse(email.firstClaimedAt(), sentAt);
        }
        calls.addFirst(new RecordedCall(email.recipientHash(), since, sentAt));
      }
    } else if (email.dueAt() != null) {
      calls.add(email.sending() ? new RecordedCall(null, since, Instant.MAX) : NEXT);
    } else if (last != null) {
      calls.add(last);
    } else {
      Instant end = deadLetter.map(DeadLetter::lastFailedAt).orElse(email.receivedAt());
      calls.add(new RecordedCall(null, since, end));
    }
    return calls;
  }
}
