package id.kabar.orders.intake.origin;

import java.time.Instant;
import java.util.Collection;

/**
 * Identifies a row of the shop's outbox, even if a restored database assigns its id again.
 *
 * @param createdMs epoch milliseconds by the shop's clock
 */
public record RowKey(long id, long createdMs) {

  /**
   * The key of a requested correction that a recovery repeats. The shop wrote no row for it, so it
   * has the id 0, which no row has, and the time of the request.
   */
  public static RowKey ofLostRequest(Instant requestedAt) {
    return new RowKey(0, requestedAt.toEpochMilli());
  }

  public static RowKey parse(String stored) {
    int at = stored.indexOf('@');
    return new RowKey(
        Long.parseLong(stored.substring(0, at)), Long.parseLong(stored.substring(at + 1)));
  }

  public static String[] storedArray(Collection<RowKey> keys) {
    return keys.stream().map(RowKey::stored).toArray(String[]::new);
  }

  /** The form in Kabar's database, which the SQL function {@code row_position} also reads. */
  public String stored() {
    return id + "@" + createdMs;
  }

  public RowPosition position() {
    return new RowPosition(id, createdMs);
  }
}
