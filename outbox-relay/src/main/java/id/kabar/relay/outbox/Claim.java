package id.kabar.relay.outbox;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The events of a batch, whose buckets are locked.
 *
 * @param events in order within each bucket; never one that stands behind a parked or not yet due
 *     event of its aggregate
 * @param buckets how many are locked
 * @param full whether a bucket likely holds more than its share of the batch
 * @param byteLimited whether events were left out because of the bytes of those before them
 */
public record Claim(List<Event> events, int buckets, boolean full, boolean byteLimited) {

  /**
   * A committed event as it waits in the outbox.
   *
   * @param payload UTF-8, exactly as it was written
   * @param headers a flat JSON object, one text per name
   * @param ctid where PostgreSQL keeps the row, until it is updated
   */
  @SuppressWarnings(
      "ArrayRecordComponent") // bytes on their way from one server to the other, never compared
  public record Event(
      int bucket,
      long position,
      UUID id,
      String aggregateType,
      String aggregateId,
      String eventType,
      byte[] payload,
      String headers,
      Instant createdAt,
      String ctid) {

    @Override
    public String toString() {
      return "event " + id + " of " + aggregateType + " " + aggregateId;
    }
  }
}
