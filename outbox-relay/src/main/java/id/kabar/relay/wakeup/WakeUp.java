package id.kabar.relay.wakeup;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.stereotype.Component;

/** Each signal wakes one waiting worker; a signal that finds none waiting is kept for the next. */
@Component
public final class WakeUp {

  private final Semaphore signals = new Semaphore(0);
  private final AtomicLong notifications = new AtomicLong();
  private volatile boolean notified;
  private volatile boolean standby;

  /** A worker found more than one batch can publish. */
  public void moreToDo() {
    signal();
  }

  /** A writer has committed events. */
  void newEvents() {
    notifications.incrementAndGet();
    if (!standby) {
      notified = true;
      signal();
    }
  }

  /** While another relay holds the {@link WakeUpLock}, notifications are only counted. */
  void setStandby(boolean value) {
    standby = value;
  }

  boolean isStandby() {
    return standby;
  }

  /** How many notifications have arrived from writers. */
  public long notifications() {
    return notifications.get();
  }

  private void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }

  /** Ends every current and future wait. */
  public void stop() {
    signals.release(Integer.MAX_VALUE / 2);
  }

  /** Waits for a signal or the timeout; true if a writer's notification was among the signals. */
  public boolean await(Duration timeout) throws InterruptedException {
    boolean woken = signals.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
    boolean byWriter = woken && notified;
    notified = false;
    return byWriter;
  }
}
