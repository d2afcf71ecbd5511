package id.kabar.relay.outbox;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Remembers for each bucket the position from which a claim reads: at or below this watermark
 * nothing is due and nothing will come. So a claim walks neither the index entries of published
 * events, which PostgreSQL cleans later, nor the events that wait behind a rejected one. All of it
 * is in memory and costs nothing to lose.
 *
 * <p>The first due event alone does not tell: a transaction that drew an earlier position may
 * commit later, and its event would be passed over. So a watermark stays at or below the safe
 * position, up to which every transaction was over when the claim ran; {@link Candidate} says how
 * that is known.
 *
 * <p>What waits behind a rejected event may be published once that one has left the outbox. So a
 * watermark holds for one count of rejected events that have left its bucket, which the database
 * keeps, and which each claim compares.
 */
public final class Watermarks {

  /**
   * What a claim begins with.
   *
   * @param released the count of each bucket that its watermark holds for
   * @param wantTransaction whether it is to have a transaction id even if it finds nothing
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Starts(
      long[] positions, long[] released, long safe, long seen, boolean wantTransaction) {}

  /**
   * The next safe position. A writer that drew a position up to this one got its transaction id
   * before that, and this transaction got its own later, so those ids are smaller. Once no smaller
   * one runs, the position is safe.
   *
   * @param position of an event that was seen before the transaction began
   */
  private record Candidate(long position, long transaction) {}

  private final long sweepEvery;
  private long[] positions = new long[Outbox.BUCKETS];
  private long[] released = new long[Outbox.BUCKETS];
  private long safe;
  private long seen;
  private @Nullable Candidate candidate;
  private int swept;
  private long lastSweep = System.nanoTime();

  /**
   * @param sweepEvery how often one of the buckets, each in turn, is searched from its first event
   *     regardless: should a watermark ever be wrong, its events are late and not lost
   */
  public Watermarks(Duration sweepEvery) {
    this.sweepEvery = sweepEvery.toNanos();
  }

  /** The starts of a claim; advances the sweep. */
  public synchronized Starts starts() {
    Starts starts = peek();
    long now = System.nanoTime();
    if (now - lastSweep > sweepEvery) {
      lastSweep = now;
      swept = (swept + 1) % Outbox.BUCKETS;
      starts.positions[swept] = 0;
    }
    return starts;
  }

  /** The starts without advancing the sweep. */
  public synchronized Starts peek() {
    return new Starts(
        positions.clone(), released.clone(), safe, seen, candidate == null && seen > safe);
  }

  /**
   * Returns the safe position for what a claim has read.
   *
   * @param starts what it began with
   * @param oldestRunning the oldest transaction that was running at its snapshot
   * @param transaction its own id, if it was to have one, else zero
   */
  synchronized long safe(Starts starts, long oldestRunning, long transaction) {
    long found = starts.safe;
    if (candidate != null && candidate.transaction <= oldestRunning) {
      found = Math.max(found, candidate.position);
      safe = Math.max(safe, found);
      candidate = null;
    }
    if (candidate == null && transaction > 0) {
      candidate = new Candidate(starts.seen, transaction);
    }
    return found;
  }

  /**
   * Nothing in the bucket is due before this position.
   *
   * @param released how many rejected events had left the bucket
   * @param safe as it was for the same statement
   */
  synchronized void nothingDueBefore(int bucket, long position, long released, long safe) {
    if (released < this.released[bucket]) {
      return; // another worker has seen a newer count
    }
    long reached = Math.min(position - 1, safe);
    boolean sameCount = released == this.released[bucket];
    positions[bucket] = sameCount ? Math.max(positions[bucket], reached) : reached;
    this.released[bucket] = released;
  }

  /** Records the position of an event, whether claimed or not. */
  synchronized void seen(long position) {
    seen = Math.max(seen, position);
  }

  /** For a new session, which may reach another server with older data. */
  synchronized void reset() {
    positions = new long[Outbox.BUCKETS];
    released = new long[Outbox.BUCKETS];
    safe = 0;
    seen = 0;
    candidate = null;
  }
}
