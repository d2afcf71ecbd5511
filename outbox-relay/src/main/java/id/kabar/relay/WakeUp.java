package id.kabar.relay;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Each signal wakes one waiting worker; a signal that finds none waiting is kept for the next. */
final class WakeUp {

  private final Semaphore signals = new Semaphore(0);
  private volatile boolean notified;

  /** A worker found more than one batch can publish. */
  void moreToDo() {
    signal();
  }

  /** A writer has committed events. */
  void newEvents() {
    notified = true;
    signal();
  }

  private void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  /** Ends every current and future wait. */
  void stop() {
    signals.release(Integer.MAX_VALUE / 2);
  }

  /** Waits for a signal or the timeout; true if a writer's notification was among the signals. */
  boolean await(Duration timeout) throws InterruptedException {
    boolean woken = signals.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
    boolean byWriter = woken && notified;
    notified = false;
    return byWriter;
  }
}
