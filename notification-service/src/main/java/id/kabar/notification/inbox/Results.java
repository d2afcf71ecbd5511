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
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;

/**
 * Records the outcomes of claims, many per statement. No outcome undoes a recorded acceptance. One
 * that ends an email makes the next email of its order due.
 */
@Component
public class Results {

  private static final String MARK_SENT = SqlFile.read(Results.class, "mark-sent.sql");
  private static final String MARK_SENT_BY_EVIDENCE =
      """
      select mark_sent_by_evidence(:event, :message, :at),
             (select order_id from processed_event where event_id = :event)
      """;
  private static final String MARK_ERASED = "select mark_erased(:events)";
  private static final String MARK_REPEATED =
      """
      update processed_event
      set overridden_unknown_since = least(overridden_unknown_since, unknown_since)
      where event_id = :event
      """;
  private static final String RELEASE = SqlFile.read(Results.class, "release.sql");
  private static final String WAKE_NEXT = SqlFile.read(Results.class, "wake-next.sql");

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
      boolean senderReplaced,
      @Nullable Short recipientHash) {}

  private record Evidence(boolean marked, @Nullable UUID orderId) {}

  private record ReleaseRow(
      UUID eventId,
      String claim,
      @Nullable OffsetDateTime unknownBefore,
      int failures,
      @Nullable Duration delay,
      @Nullable SenderForm senderForm,
      boolean ownDeferral,
      boolean large,
      @JsonUnwrapped @Nullable FailedAttempt attempt) {}

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final Set<Lane> woken = ConcurrentHashMap.newKeySet();

  Results(QueueStatements statements, QueueMetrics metrics) {
    this.statements = statements;
    this.metrics = metrics;
  }

  /** Removes the emails from the inbox and resolves their dead letters. */
  public void markSent(List<Sent> results) {
    wake(List.of(MARK_SENT, WAKE_NEXT), parametersOf(results));
    metrics.finished();
  }

  /**
   * The same in the commit of a query, whose rows it returns. The results come first, because a
   * recovery also locks the inbox before the checkpoint. Only the query returns rows, so each
   * result's own lane counts as woken.
   */
  <T> List<T> markSentAndQuery(
      List<Sent> results, String sql, Map<String, ?> parameters, RowMapper<T> mapper) {
    if (results.isEmpty()) {
      return statements.query(sql, parameters, mapper);
    }
    Map<String, Object> all = new HashMap<>(parameters);
    all.putAll(parametersOf(results));
    List<T> rows = statements.query(List.of(MARK_SENT, WAKE_NEXT, sql), all, mapper);
    results.forEach(each -> woken.add(each.email().lane()));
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
                        each.senderReplaced(),
                        each.recipientHash()))
            .toList();
    return Map.of("results", Rows.of(rows), "orders", ordersOf(results));
  }

  private static UUID[] ordersOf(List<? extends Result> results) {
    return results.stream()
        .map(each -> each.email().envelope().orderId())
        .distinct()
        .toArray(UUID[]::new);
  }

  private void wake(List<String> sql, Map<String, ?> parameters) {
    woken.addAll(statements.query(sql, parameters, (row, _) -> Claims.laneOf(row)));
  }

  /** The lanes in which a result has made an email due since the previous call. */
  List<Lane> takeWokenLanes() {
    return Stream.of(Lane.values()).filter(woken::remove).toList();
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

  /** Records that the next call may deliver a second copy, as a forced replay does. */
  public void markRepeatedInDoubt(UUID eventId) {
    statements.update(MARK_REPEATED, Map.of("event", eventId));
  }

  /** Closes the emails of erased customers without sending them. */
  public void markErased(List<Erased> results) {
    UUID[] events = results.stream().map(each -> each.email().eventId()).toArray(UUID[]::new);
    wake(List.of(MARK_ERASED, WAKE_NEXT), Map.of("events", events, "orders", ordersOf(results)));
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
    results.stream()
        .filter(each -> each.delay().isZero() && each.email().lane().isLarge())
        .forEach(each -> woken.add(each.email().lane()));
  }

  /** Releases the claims, and moves the emails from the inbox to the dead letters. */
  public void deadLetter(List<Failed> results) {
    release(
        results.stream()
            .map(each -> row(each.email(), 0, null, null, false, each.attempt()))
            .toList());
    wake(List.of(WAKE_NEXT), Map.of("orders", ordersOf(results)));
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
        email.lane().isLarge(),
        attempt == null
            ? null
            : new FailedAttempt(
                attempt.cause(),
                storable(attempt.detail()),
                attempt.provider(),
                attempt.providerStatus(),
                attempt.outcomeUnknown(),
                attempt.reason(),
                attempt.recipientHash()));
  }

  private static String storableId(String messageId) {
    return storable(messageId.substring(0, Math.min(messageId.length(), MAX_MESSAGE_ID)));
  }

  private static String storable(String text) {
    return UNSTORABLE.matcher(text).replaceAll("?");
  }
}
