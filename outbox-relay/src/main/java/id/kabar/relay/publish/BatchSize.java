package id.kabar.relay.publish;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Claim;

/**
 * The limits of a worker's next batch. A claim takes what is due up to these limits and never waits
 * for more.
 *
 * <p>Events: more while claims are full, fewer where payloads are large, because the database reads
 * a payload before the relay can know that it exceeds the byte limit.
 *
 * <p>Buckets: more while many hold few events each, as they do when writers keep all processors
 * busy. Much of a batch's cost is the same for 8 buckets as for 32, and with 8 at a time each would
 * wait for several batches.
 */
final class BatchSize {

  /** Workers take turns, so under load each also sees small claims between its large ones. */
  private static final int SMALL_CLAIMS_BEFORE_SHRINKING = 16;

  private final RelaySettings.Batch batch;
  private final int minBuckets;
  private final int maxBuckets;
  private int events;
  private int buckets;
  private int smallClaims;

  BatchSize(RelaySettings settings) {
    this.batch = settings.batch();
    this.minBuckets = settings.buckets();
    this.maxBuckets = settings.maxBuckets();
    this.events = batch.size();
    this.buckets = minBuckets;
  }

  int events() {
    return events;
  }

  int buckets() {
    return buckets;
  }

  /** Whether the claim reached a limit, so that more events are likely to wait. */
  boolean filledBy(Claim claim) {
    return claim.full() || claim.buckets() == buckets;
  }

  /**
   * @param claim the result of the current limits
   */
  void learn(Claim claim) {
    learnBuckets(claim);
    if (claim.byteLimited()) {
      // each bucket is to yield one event at least
      events = Math.min(Math.max(claim.events().size() * 2, buckets), batch.maxSize());
    } else if (claim.full()) {
      events = Math.min(events * 2, batch.maxSize());
    } else {
      events = batch.size();
    }
  }

  /**
   * Doubles only while a claim is far below the batch size, so that it is not halved again at once.
   */
  private void learnBuckets(Claim claim) {
    int found = claim.events().size();
    int locked = claim.buckets();
    smallClaims = locked <= buckets / 2 ? smallClaims + 1 : 0;
    if (locked == buckets && found <= batch.size() / 4 && !claim.byteLimited()) {
      buckets = Math.min(buckets * 2, maxBuckets);
    } else if (smallClaims >= SMALL_CLAIMS_BEFORE_SHRINKING
        || found > batch.size() / 2
        || claim.byteLimited()) {
      smallClaims = 0;
      buckets = Math.max(buckets / 2, minBuckets);
    }
  }
}
