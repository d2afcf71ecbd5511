package id.kabar.notification.deadletter;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.event.Origin;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter as operators see it; nothing in it names the customer.
 *
 * @param replays people asked for
 * @param redrives nobody asked for, as far as they count
 * @param quarantined whether only force replays it
 * @param redrivesItself whether it will be sent again without anybody doing anything
 * @param refusal what a replay would be refused for; null if nothing
 */
record Letter(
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
    boolean redrivesItself,
    @JsonIgnore @Nullable Refusal refusal,
    @JsonIgnore @Nullable String originTopic,
    @JsonIgnore int originPartition,
    @JsonIgnore long originOffset,
    @JsonIgnore @Nullable Instant originAt) {

  /** Where it stands. */
  enum State {
    /** Somebody has to look at it. */
    OPEN,
    /** On its way again; it ends as RESOLVED, or OPEN once more. */
    REPLAYED,
    /** The email was sent after all. */
    RESOLVED,
    /** Somebody decided that it need not be sent. */
    DISCARDED
  }

  /** The record that failed. */
  @JsonProperty
  @Nullable Origin origin() {
    return originTopic == null || originAt == null
        ? null
        : new Origin(originTopic, originPartition, originOffset, originAt);
  }

  /** A failed attempt at its email. */
  record Attempt(
      int number,
      Instant at,
      Cause cause,
      String detail,
      @Nullable Integer providerStatus,
      boolean outcomeUnknown) {}

  /**
   * What somebody did to it.
   *
   * @param job the replay it belongs to
   */
  record Act(
      Instant at, String operator, String action, @Nullable String reason, @Nullable Long job) {}
}
