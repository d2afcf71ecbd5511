package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Lane;

/** Gives bulk emails one turn for every nine other emails. Only the send loop's thread uses it. */
final class BulkTurns {

  private static final int OTHERS_PER_TURN = 9;

  /** The other emails of earlier batches for which no bulk email has had its turn. */
  private int credit;

  private int othersInBatch;
  private long largeSinceBulk;

  /**
   * How many emails of a bulk lane go before the others. Large emails also compete for memory, so
   * the turns that small emails yield must not displace the other large ones.
   */
  int owedTo(Lane lane, boolean largeEmailsWait) {
    return lane.isLarge() && largeEmailsWait && largeSinceBulk < OTHERS_PER_TURN
        ? 0
        : credit / OTHERS_PER_TURN;
  }

  void onClaimed(ClaimedEmail email) {
    // An email that always fails must not be the only probe.
    int count = email.probe() ? OTHERS_PER_TURN : 1;
    if (email.lane().isBulk()) {
      credit = Math.max(0, credit - OTHERS_PER_TURN);
    } else {
      othersInBatch += count;
    }
    if (email.lane().isLarge()) {
      largeSinceBulk = email.lane().isBulk() ? 0 : largeSinceBulk + count;
    }
  }

  /** Unused turns expire, except one, so that a newsletter does not begin with a burst. */
  void endBatch() {
    if (othersInBatch > 0) {
      credit = Math.min(credit, OTHERS_PER_TURN) + othersInBatch;
      othersInBatch = 0;
    }
  }
}
