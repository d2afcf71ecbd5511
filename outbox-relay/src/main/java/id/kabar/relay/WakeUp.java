package id.kabar.relay;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Each signal wakes one waiting worker; a signal that finds none waiting is kept for the next. */
final class WakeUp {

  private final Semaphore signals = new Semaphore(0);
  private volatile boolean writerRang;

  /** A worker found more than one round can publish. */
  void moreToDo() {
    signal();
  }

  /** A writer has committed events. */
  void newEvents() {
    writerRang = true;
    signal();
  }

  private void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  /** From now on nobody waits. */
  void stop() {
    signals.release(Integer.MAX_VALUE / 2);
  }

  /** Waits for a signal, but not longer; true when a writer's was among those that came. */
  boolean await(Duration longest) throws InterruptedException {
    boolean woken = signals.tryAcquire(longest.toNanos(), TimeUnit.NANOSECONDS);
    boolean byWriter = woken && writerRang;
    writerRang = false;
    return byWriter;
  }
}
