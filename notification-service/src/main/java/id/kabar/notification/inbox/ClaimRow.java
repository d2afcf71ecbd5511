package id.kabar.notification.inbox;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.store.Cause;
import id.kabar.support.logging.Story;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * An email that claim.sql has inspected.
 *
 * @param email null if it was not claimed
 * @param expiries its claims in a row that have ended without a result
 */
record ClaimRow(
    @Nullable ClaimedEmail email, String status, boolean replayed, boolean secret, int expiries) {

  /** The last threshold of the crash counter, which claim.sql explains. */
  static final int MAX_EXPIRIES = 5;

  private static final String SET_ASIDE =
      "This email may be crashing notification-service: "
          + MAX_EXPIRIES
          + " attempts in a row ended without a result. Find the cause in that service's log, such as a lack of memory, and fix it before you replay the email";

  static ClaimRow read(ResultSet row, String token, boolean probe, Lane lane, long now)
      throws SQLException {
    logIfDuplicate(row);
    String status = row.getString("status");
    return new ClaimRow(
        status.equals("CLAIMED") ? email(row, token, probe, lane, now) : null,
        status,
        row.getBoolean("replayed"),
        row.getBoolean("secret"),
        row.getInt("expiries"));
  }

  /** Returns why this row's email must become a dead letter without an attempt, if it must. */
  Optional<Failed> failure(ClaimedEmail claimed) {
    if (expiries >= MAX_EXPIRIES) { // first, because even parsing it may be the cause
      return Optional.of(Failed.withoutCall(claimed, Cause.UNEXPECTED, null, SET_ASIDE));
    }
    if (replayed && carriesAnotherEvent(claimed)) {
      String detail = "the payload is not the event that the dead letter names";
      return Optional.of(
          new Failed(claimed, new FailedAttempt(Cause.POISON, detail, null, null, false)));
    }
    return Optional.empty();
  }

  /** A dead letter taken from the topic may carry another event, which would then be sent twice. */
  private static boolean carriesAnotherEvent(ClaimedEmail email) {
    return !email.eventId().equals(StoredEvent.of(email.envelope().data()).uuid("eventId"));
  }

  private static ClaimedEmail email(ResultSet row, String token, boolean probe, Lane lane, long now)
      throws SQLException {
    Headers headers = StoredHeaders.read(row.getString("headers"));
    var envelope =
        new Envelope(
            row.getObject("event_id", UUID.class),
            row.getObject("order_id", UUID.class),
            StoredHeaders.type(headers),
            row.getBytes("payload"));
    OffsetDateTime since = row.getObject("unknown_since", OffsetDateTime.class);
    UnknownAttempts unknown =
        since == null
            ? null
            : new UnknownAttempts(
                since,
                Duration.ofMillis(row.getLong("unknown_millis")),
                row.getInt("unknown_attempts"),
                row.getString("unknown_provider"),
                row.getBoolean("key_valid"));
    return new ClaimedEmail(
        envelope,
        token,
        StoredHeaders.trace(headers),
        row.getInt("failures"),
        unknown,
        probe,
        row.getObject("copy_of") != null,
        lane,
        row.getObject("attachment_bytes", Long.class),
        now,
        SenderForm.valueOf(row.getString("sender_form")));
  }

  private static void logIfDuplicate(ResultSet row) throws SQLException {
    if (Story.isEnabled() && row.getString("status").equals("DUPLICATE")) {
      Story.log(
          row.getString("order_id"),
          row.getObject("event_id", UUID.class),
          "Skipped a duplicate that was already queued");
    }
  }
}
