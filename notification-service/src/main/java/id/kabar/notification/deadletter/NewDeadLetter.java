package id.kabar.notification.deadletter;

import id.kabar.notification.event.Origin;
import id.kabar.notification.event.OversizedRecords;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter that does not come from the inbox.
 *
 * @param reference its identity: an event has at most one dead letter
 * @param copyPartition its place in the dead-letter topic; null if it has yet to be copied there
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record NewDeadLetter(
    String reference,
    @Nullable UUID eventId,
    @Nullable UUID orderId,
    Cause cause,
    String detail,
    int attempts,
    Instant firstFailedAt,
    Instant lastFailedAt,
    @Nullable Origin origin,
    @Nullable Integer copyPartition,
    @Nullable Long copyOffset,
    byte @Nullable [] recordKey,
    byte @Nullable [] payload,
    String headers) {

  NewDeadLetter {
    recordKey = OversizedRecords.key(recordKey);
    payload = OversizedRecords.value(payload);
  }

  /** Identifies a record. The time is included because a recreated topic reuses offsets. */
  static String referenceOf(Origin origin) {
    return "record:"
        + (origin.topic() + "-" + origin.partition() + "@" + origin.offset())
        + ("/" + origin.at().toEpochMilli());
  }
}
