package id.kabar.notification.deadletter;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.support.addresses.Reasons;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter as operators see it; nothing in it names the customer.
 *
 * @param replays requested by operators
 * @param redrives automatic retries that count toward the limit
 * @param quarantined whether only force replays it
 * @param redrivesAutomatically whether it will be retried automatically
 * @param nextRetryAt the earliest time of that retry, provided that the provider is available; null
 *     while it waits for templates
 * @param refusal what a replay would be refused for; null if nothing
 */
public record DeadLetter(
    long id,
    @Nullable UUID eventId,
    @Nullable UUID orderId,
    Cause cause,
    String detail,
    State state,
    int attempts,
    int replays,
    int redrives,
    Instant firstFailedAt,
    Instant lastFailedAt,
    boolean quarantined,
    @JsonProperty("redrivesItself") boolean redrivesAutomatically,
    @Nullable Instant nextRetryAt,
    @JsonIgnore @Nullable String type,
    @JsonIgnore String headers,
    @JsonIgnore @Nullable Refusal refusal,
    @JsonIgnore @Nullable String originTopic,
    @JsonIgnore int originPartition,
    @JsonIgnore long originOffset,
    @JsonIgnore @Nullable Instant originAt,
    @Nullable FailureReason reason,
    NextActor nextActor) {

  /** The life cycle. */
  public enum State {
    /** Waiting for an operator or an automatic retry. */
    OPEN,
    /** Back in the inbox; it ends as RESOLVED, or OPEN once more. */
    REPLAYED,
    /** The email was sent after all. */
    RESOLVED,
    /** An operator decided that it need not be sent. */
    DISCARDED
  }

  @JsonIgnore
  public boolean isUnresolved() {
    return state == State.OPEN;
  }

  /** Whether its kind has no usable templates yet. */
  public boolean waitsForTemplates() {
    return redrivesAutomatically && reason == FailureReason.TEMPLATES_MISSING;
  }

  /** The record that failed. */
  @JsonProperty
  @Nullable Origin origin() {
    return originTopic == null || originAt == null
        ? null
        : new Origin(originTopic, originPartition, originOffset, originAt);
  }

  /** The time of its row in the shop's outbox; it cannot have been sent earlier. */
  @JsonProperty
  public @Nullable Instant rowAt() {
    Headers all = StoredHeaders.read(headers);
    String lost = StoredHeaders.text(all, "kabar-recovered-from");
    return StoredEvent.parseTime(lost != null ? lost : StoredHeaders.text(all, "kabar-taken-at"));
  }

  /** A failed attempt at its email. */
  public record Attempt(
      int number,
      Instant at,
      Cause cause,
      String detail,
      @Nullable String provider,
      @Nullable Integer providerStatus,
      boolean outcomeUnknown) {}

  /**
   * An audit entry.
   *
   * @param job the replay it belongs to
   */
  @Schema(name = "DeadLetterAct")
  public record Action(
      Instant at, String operator, String action, @Nullable String reason, @Nullable Long job) {

    public Action {
      reason = Reasons.maskedOrNull(reason);
    }
  }
}
