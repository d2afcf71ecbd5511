package id.kabar.notification.history;

import id.kabar.notification.deadletter.Letter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Everything that this service has stored about the emails of one order. */
record OrderRecords(
    List<StoredEmail> emails,
    List<Letter> deadLetters,
    List<Attempt> attempts,
    List<Action> actions,
    List<Report> reports) {

  /** A failed attempt. */
  record Attempt(
      UUID eventId,
      int number,
      Instant at,
      String detail,
      @Nullable String provider,
      boolean outcomeUnknown) {}

  /** A replay or discard of a dead letter. */
  record Action(
      @Nullable UUID eventId,
      long letterId,
      Instant at,
      String operator,
      boolean discard,
      @Nullable String reason) {}

  /** A provider's delivery report. */
  record Report(UUID eventId, Instant at, String kind, @Nullable String detail) {}

  boolean isEmpty() {
    return emails.isEmpty() && deadLetters.isEmpty();
  }

  Optional<StoredEmail> email(UUID id) {
    return emails.stream().filter(each -> each.eventId().equals(id)).findFirst();
  }

  Optional<Letter> deadLetterOf(UUID email) {
    return deadLetters.stream().filter(each -> email.equals(each.eventId())).findFirst();
  }

  Optional<Report> report(UUID email, String kind) {
    return reports.stream()
        .filter(each -> each.eventId().equals(email) && each.kind().equals(kind))
        .findFirst();
  }
}
