package id.kabar.notification.inbox;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.event.Rows;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;

/** Records the outcomes of claims, many per statement. No outcome undoes a recorded acceptance. */
@Component
public class Results {

  private static final String MARK_SENT = SqlFile.read(Results.class, "mark-sent.sql");
  private static final String MARK_SENT_BY_EVIDENCE =
      """
      select mark_sent_by_evidence(:event, :message, :at),
             (select order_id from processed_event where event_id = :event)
      """;
  private static final String MARK_ERASED = "select mark_erased(:events)";
  private static final String RELEASE = SqlFile.read(Results.class, "release.sql");

  /** PostgreSQL rejects these; in one server's reply they would fail the whole batch. */
  private static final Pattern UNSTORABLE = Pattern.compile("[\\x00\\p{Cs}]");

  /** Well below the maximum size of an index entry. */
  private static final int MAX_MESSAGE_ID = 500;

  private record SentRow(
      UUID eventId,
      String provider,
      String messageId,
      Duration ago,
      String warnings,
      boolean senderReplaced) {}

  private record Evidence(boolean marked, @Nullable UUID orderId) {}

  private record ReleaseRow(
      UUID eventId,
      String claim,
      @Nullable OffsetDateTime unknownBefore,
      int failures,
      @Nullable Duration delay,
      @Nullable SenderForm senderForm,
      boolean ownDeferral,
      @JsonUnwrapped @Nullable FailedAttempt attempt) {}

  private final QueueStatements statements;
  private final QueueMetrics metrics;

  Results(QueueStatements statements, QueueMetrics metrics) {
    this.statements = statements;
    this.metrics = metrics;
  }

  /** Removes the emails from the inbox and resolves their dead letters. */
  public void markSent(List<Sent> results) {
    statements.update(MARK_SENT, parametersOf(results));
    metrics.finished();
  }

  /**
   * The same in the commit of a query, whose rows it returns. The results come first, because a
   * recovery also locks the inbox before the checkpoint.
   */
  <T> List<T> markSentAndQuery(
      List<Sent> results, String sql, Map<String, ?> parameters, RowMapper<T> mapper) {
    if (results.isEmpty()) {
      return statements.query(sql, parameters, mapper);
    }
    Map<String, Object> all = new HashMap<>(parameters);
    all.putAll(parametersOf(results));
    List<T> rows = statements.query(List.of(MARK_SENT, sql), all, mapper);
    metrics.finished();
    return rows;
  }

  private static Map<String, ?> parametersOf(List<Sent> results) {
    long now = System.nanoTime();
    List<SentRow> rows =
        results.stream()
            .map(
                each ->
                    new SentRow(
                        each.email().eventId(),
                        each.provider(),
                        storableId(each.messageId()),
                        Duration.ofNanos(now - each.at()),
                        storable(String.join("\n", each.warnings())),
                        each.senderReplaced()))
            .toList();
    return Map.of("results", Rows.of(rows));
  }

  /**
   * Records an acceptance that a delivery report or a search has proven. The email may be in
   * flight, waiting for a retry or dead-lettered.
   *
   * @return false if the email is unknown or already recorded as sent
   */
  public boolean markSentByEvidence(UUID eventId, String messageId, Instant acceptedAt) {
    Map<String, Object> parameters =
        Map.of(
            "event",
            eventId,
            "message",
            storableId(messageId),
            "at",
            acceptedAt.atOffset(ZoneOffset.UTC));
    Evidence evidence =
        statements
            .query(
                MARK_SENT_BY_EVIDENCE,
                parameters,
                (row, _) -> new Evidence(row.getBoolean(1), row.getObject(2, UUID.class)))
            .getFirst();
    if (evidence.marked()) {
      Story.log(evidence.orderId(), eventId, "Confirmed as sent by the provider or an operator");
    }
    return evidence.marked();
  }

  /** Closes the emails of erased customers without sending them. */
  public void markErased(List<Erased> results) {
    UUID[] events = results.stream().map(each -> each.email().eventId()).toArray(UUID[]::new);
    statements.update(MARK_ERASED, Map.of("events", events));
    metrics.finished();
  }

  /** Releases the claims, and makes the emails due again after their delays. */
  public void retryLater(List<Retry> results) {
    release(
        results.stream()
            .map(
                each ->
                    row(
                        each.email(),
                        each.failures(),
                        each.delay(),
                        each.sender(),
                        each.ownDeferral(),
                        each.attempt()))
            .toList());
  }

  /** Releases the claims, and moves the emails from the inbox to the dead letters. */
  public void deadLetter(List<Failed> results) {
    release(
        results.stream()
            .map(each -> row(each.email(), 0, null, null, false, each.attempt()))
            .toList());
  }

  private void release(List<ReleaseRow> rows) {
    statements
        .query(
            RELEASE,
            Map.of("results", Rows.of(rows)),
            (row, _) -> Cause.valueOf(row.getString("cause")))
        .forEach(cause -> metrics.deadLettered(cause, 1));
    metrics.finished();
  }

  private static ReleaseRow row(
      ClaimedEmail email,
      int failures,
      @Nullable Duration delay,
      @Nullable SenderForm senderForm,
      boolean ownDeferral,
      @Nullable FailedAttempt attempt) {
    return new ReleaseRow(
        email.eventId(),
        email.claim(),
        email.unknown() == null ? null : email.unknown().since(),
        failures,
        delay,
        senderForm,
        ownDeferral,
        attempt == null
            ? null
            : new FailedAttempt(
                attempt.cause(),
                storable(attempt.detail()),
                attempt.provider(),
                attempt.providerStatus(),
                attempt.outcomeUnknown(),
                attempt.reason()));
  }

  private static String storableId(String messageId) {
    return storable(messageId.substring(0, Math.min(messageId.length(), MAX_MESSAGE_ID)));
  }

  private static String storable(String text) {
    return UNSTORABLE.matcher(text).replaceAll("?");
  }
}
