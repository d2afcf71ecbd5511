package id.kabar.notification.sending.state;

import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.provider.SelectedProvider;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** A provider with its state, and the permits that bound its concurrent calls. */
public final class Route {

  private final SelectedProvider provider;
  private final ProviderState state;
  private final int maxInFlight;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition permitFree = lock.newCondition();
  private int inFlight;

  /** The results that are being written without their permits, and that no email awaits yet. */
  private final Queue<CountDownLatch> unwritten = new ConcurrentLinkedQueue<>();

  Route(SelectedProvider provider, ProviderState state, int maxInFlight) {
    this.provider = provider;
    this.state = state;
    this.maxInFlight = maxInFlight;
  }

  public SelectedProvider provider() {
    return provider;
  }

  public ProviderState state() {
    return state;
  }

  /** Concurrent calls allowed now; at least one. It changes, so a semaphore cannot enforce it. */
  public int limit() {
    return Math.min(maxInFlight, Math.min(provider.concurrencyLimit(), state.rampLimit()));
  }

  /**
   * Emails that an instance may hold: the next one is already claimed when a call ends. It is zero
   * while enough emails wait for a permit. Another one could not start sooner, so a backlog is
   * claimed in batches without delaying any email.
   */
  public int claimLimit() {
    int limit = limit();
    return state.isActive() && waitingForPermit() <= limit / 2 ? 2 * limit : 0;
  }

  private int waitingForPermit() {
    lock.lock();
    try {
      return lock.getWaitQueueLength(permitFree);
    } finally {
      lock.unlock();
    }
  }

  /** Whether {@link #acquirePermit} would wait. */
  public boolean isFull() {
    lock.lock();
    try {
      return inFlight >= limit();
    } finally {
      lock.unlock();
    }
  }

  public void acquirePermit() {
    lock.lock();
    try {
      while (inFlight >= limit()) {
        permitFree.awaitUninterruptibly();
      }
      inFlight++;
      if (inFlight < limit()) {
        permitFree.signal(); // the limit may have grown
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Releases the permit of a sent email, so that the next dialogue overlaps with the writing of its
   * result. That dialogue must {@link #awaitEarlierResult} before it hands its own email over.
   */
  public <T> T releasePermitAndWrite(Supplier<T> write) {
    var written = new CountDownLatch(1);
    unwritten.add(written);
    releasePermit();
    try {
      return write.get();
    } finally {
      unwritten.remove(written);
      written.countDown();
    }
  }

  /** Keeps the emails that may be sent, but have no stored result, within the number of permits. */
  public void awaitEarlierResult() {
    CountDownLatch earlier = unwritten.poll();
    while (earlier != null && earlier.getCount() == 0) {
      earlier = unwritten.poll();
    }
    if (earlier == null) {
      return;
    }
    try {
      earlier.await();
    } catch (InterruptedException e) {
      unwritten.add(earlier); // for the next email with this permit
      Thread.currentThread().interrupt();
      throw new HandoverDenied("the call timed out while waiting for the database", e);
    }
  }

  public void releasePermit() {
    lock.lock();
    try {
      inFlight--;
      permitFree.signal();
    } finally {
      lock.unlock();
    }
  }
}
