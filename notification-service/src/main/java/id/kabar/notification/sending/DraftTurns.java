package id.kabar.notification.sending;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets waiting emails download and compose their messages one after the other. Together, they would
 * occupy every core and delay the calls in flight.
 */
final class DraftTurns {
  private final ReentrantLock turn = new ReentrantLock(true);

  /** Proceeds without a turn after {@code maxWait}, so that slow drafts do not limit the rate. */
  <T> T inTurn(Duration maxWait, Supplier<T> draft) {
    if (!awaitTurn(maxWait)) {
      return draft.get();
    }
    try {
      return draft.get();
    } finally {
      turn.unlock();
    }
  }

  private boolean awaitTurn(Duration maxWait) {
    try {
      return turn.tryLock(maxWait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
