package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Sends each claimed email on a virtual thread, and counts the claims that this instance holds. */
@Component
class Dispatcher {

  private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

  /** How long a result waits for others to share its statement. */
  private static final Duration LINGER = Duration.ofMillis(50);

  private final Delivery delivery;
  private final Routes routes;
  private final ResultWriter writer;

  /** Emails that are claimed, or about to be, and whose results are not written. */
  private final AtomicInteger held = new AtomicInteger();

  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean running;

  Dispatcher(Delivery delivery, Routes routes, ResultWriter writer) {
    this.delivery = delivery;
    this.routes = routes;
    this.writer = writer;
  }

  /** Reserves capacity for a claim; returns how much was free. Pair with {@link #release}. */
  int reserve(Route route, int wanted) {
    int limit = running ? route.claimLimit() : 0;
    int before = held.getAndUpdate(now -> now + Math.clamp(limit - now, 0, wanted));
    return Math.clamp(limit - before, 0, wanted);
  }

  void release(int count) {
    held.addAndGet(-count);
  }

  void dispatch(List<ClaimedEmail> emails) {
    dispatch(emails, Duration.ZERO, Duration.ZERO);
  }

  /** Starts the first email after a delay, and the others at an interval. */
  void dispatch(List<ClaimedEmail> emails, Duration delay, Duration interval) {
    held.addAndGet(emails.size());
    for (int i = 0; i < emails.size(); i++) {
      ClaimedEmail email = emails.get(i);
      Duration wait = delay.plus(interval.multipliedBy(i));
      Thread.ofVirtual().name("email").start(() -> send(email, wait));
    }
  }

  private void send(ClaimedEmail email, Duration wait) {
    boolean queued = false;
    try {
      if (wait.isPositive()) {
        Thread.sleep(wait);
      }
      queued = sendWithPermit(email, routes.choose(email));
    } catch (InterruptedException | RuntimeException e) {
      // As after a crash, the ledger knows whether the email may have been sent.
      log.error("Abandoned event {} until its claim expires", email.eventId(), e);
    } finally {
      if (!queued) {
        release(1);
      }
      wakeUp();
    }
  }

  /**
   * Returns whether the result was queued. Without idempotency keys it is written before the permit
   * is released, so a crash leaves at most one unknown outcome per permit.
   */
  private boolean sendWithPermit(ClaimedEmail email, Route route) {
    route.acquirePermit();
    try {
      Result result =
          running ? delivery.deliver(email, route) : RetryPolicy.notTried(email, Duration.ZERO);
      if (!route.provider().supportsIdempotencyKeys()) {
        return !writer.writeNow(result);
      }
      writer.queue(result);
      return true;
    } finally {
      route.releasePermit();
    }
  }

  void writeResults() throws InterruptedException {
    int pending = writer.pending();
    if (pending > 0) {
      if (pending < routes.primary().limit()) {
        Thread.sleep(LINGER);
      }
      writer.flush(this::release);
    }
  }

  void wakeUp() {
    wakeUps.release();
  }

  /** Waits until an email finishes or arrives. */
  void awaitWork(Duration timeout) throws InterruptedException {
    if (writer.pending() == 0 && wakeUps.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      wakeUps.drainPermits();
    }
  }

  boolean isIdle() {
    return held.get() == 0;
  }

  boolean isRunning() {
    return running;
  }

  /** While not running, calls in flight finish and all other claims are released. */
  void setRunning(boolean value) {
    running = value;
    wakeUp();
  }
}
