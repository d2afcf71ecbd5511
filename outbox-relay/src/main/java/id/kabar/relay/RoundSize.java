package id.kabar.relay;

/**
 * How many events and buckets a worker's next round asks for.
 *
 * <p>Events: more while rounds come back full, fewer where payloads are large, as the database
 * reads a payload before anybody can tell that it is one too many.
 *
 * <p>Buckets: more while many wait with few events in each, as they do when writers keep all
 * processors busy. Much of a round's cost is the same for 8 buckets as for 32, and 8 at a time
 * would let each wait for several rounds.
 */
final class RoundSize {

  /** Workers take turns, so under load each also sees small claims between its large ones. */
  private static final int SMALL_CLAIMS_BEFORE_SHRINKING = 16;

  private final RelaySettings.Batch batch;
  private final int fewestBuckets;
  private final int mostBuckets;
  private int events;
  private int buckets;
  private int smallClaims;

  RoundSize(RelaySettings settings) {
    this.batch = settings.batch();
    this.fewestBuckets = settings.buckets();
    this.mostBuckets = settings.maxBuckets();
    this.events = batch.size();
    this.buckets = fewestBuckets;
  }

  int events() {
    return events;
  }

  int buckets() {
    return buckets;
  }

  /** Whether the claim took all that this asks for, so that more is likely to wait. */
  boolean filledBy(Claim claim) {
    return claim.full() || claim.buckets() == buckets;
  }

  /**
   * @param claim what came of asking for so much
   */
  void learn(Claim claim) {
    learnBuckets(claim);
    if (claim.heavy()) {
      // each bucket is to yield one event at least
      events = Math.min(Math.max(claim.events().size() * 2, buckets), batch.maxSize());
    } else if (claim.full()) {
      events = Math.min(events * 2, batch.maxSize());
    } else {
      events = batch.size();
    }
  }

  /** Doubled while a round is far from a batch, so that it is not halved again at once. */
  private void learnBuckets(Claim claim) {
    int found = claim.events().size();
    int locked = claim.buckets();
    smallClaims = locked <= buckets / 2 ? smallClaims + 1 : 0;
    if (locked == buckets && found <= batch.size() / 4 && !claim.heavy()) {
      buckets = Math.min(buckets * 2, mostBuckets);
    } else if (smallClaims >= SMALL_CLAIMS_BEFORE_SHRINKING
        || found > batch.size() / 2
        || claim.heavy()) {
      smallClaims = 0;
      buckets = Math.max(buckets / 2, fewestBuckets);
    }
  }
}
