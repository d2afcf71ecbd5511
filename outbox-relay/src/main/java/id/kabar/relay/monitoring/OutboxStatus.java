package id.kabar.relay.monitoring;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outbox as it was when last measured.
 *
 * @param buckets all of them
 * @param pending events not yet published, parked ones included; an estimate when there are many
 * @param deadRows rows of published events that the server has not cleaned yet, by its own estimate
 * @param oldestXminAge age, in transactions, of the oldest transaction or snapshot that this role
 *     can see; published rows younger than that cannot be cleaned
 * @param replays how many replays are running
 * @param archiveDaysAhead days after today that have an archive partition
 * @param relays with sessions on this outbox
 * @param workers database sessions that publish, of all relays
 */
public record OutboxStatus(
    List<Bucket> buckets,
    long pending,
    long deadRows,
    long oldestXminAge,
    int replays,
    int archiveDaysAhead,
    int relays,
    int workers) {

  /**
   * A bucket as far as its first events.
   *
   * @param due what could be published now
   * @param oldestDue how long the first due event has waited; zero when there is none
   * @param pausedSince when an operator stopped all relays, or null
   */
  public record Bucket(
      int bucket,
      int pending,
      int due,
      int parked,
      Duration oldestDue,
      @Nullable Instant pausedSince) {}

  public int due() {
    return buckets.stream().mapToInt(Bucket::due).sum();
  }

  /** Events that wait for an operator. */
  public int parked() {
    return buckets.stream().mapToInt(Bucket::parked).sum();
  }

  /** How long the first due event has waited; zero when there is none. */
  public Duration oldestDue() {
    return buckets.stream().map(Bucket::oldestDue).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /** When an operator stopped all relays, or null. */
  @Nullable Instant pausedSince() {
    return buckets.stream()
        .map(Bucket::pausedSince)
        .filter(since -> since != null)
        .min(Instant::compareTo)
        .orElse(null);
  }
}
