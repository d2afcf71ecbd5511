package id.kabar.notification.provider;

import id.kabar.notification.provider.EmailNotSent.Failure;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Bounds a call of many reads, each with a time-out of its own: interrupts the thread, and a
 * virtual thread's socket is closed by that.
 */
public final class Deadline {

  private static final ScheduledExecutorService CLOCK =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("deadlines").factory());

  private final Thread thread = Thread.currentThread();
  private boolean over;
  private boolean passed;

  private Deadline() {}

  /**
   * Makes a call that ends in time.
   *
   * @throws EmailNotSent as the call does; it says so if that was because the time was over
   */
  public static String within(Duration length, Supplier<String> call) {
    Deadline deadline = new Deadline();
    long started = System.nanoTime();
    Future<?> end = CLOCK.schedule(deadline::pass, length.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return call.get();
    } catch (EmailNotSent e) {
      throw e.failure().status() == null && System.nanoTime() - started >= length.toNanos()
          ? new EmailNotSent(
              Failure.noAnswer(
                  "no whole answer within " + length.toMillis() + " ms",
                  e.failure().outcomeUnknown()))
          : e;
    } finally {
      end.cancel(false);
      deadline.end();
    }
  }

  private synchronized void pass() {
    if (!over) {
      passed = true;
      thread.interrupt();
    }
  }

  /** From here on the thread is interrupted no more. */
  private synchronized void end() {
    over = true;
    if (passed) {
      var _ = Thread.interrupted();
    }
  }
}
