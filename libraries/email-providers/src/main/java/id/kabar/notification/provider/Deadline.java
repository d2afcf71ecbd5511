package id.kabar.notification.provider;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the total time of a call, which socket timeouts cannot do. The call runs on a virtual
 * thread, because only there does an interrupt close its socket.
 */
public final class Deadline {

  private static final ScheduledExecutorService TIMER =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("deadlines").factory());

  private final Thread thread = Thread.currentThread();
  private boolean finished;
  private boolean expired;

  private Deadline() {}

  /**
   * Runs a call with a time limit.
   *
   * @throws EmailNotSent as the call does, naming the limit if that was the cause
   */
  public static <T> T within(Duration limit, Supplier<T> call) {
    if (Thread.currentThread().isVirtual()) {
      return interruptAfter(limit, call);
    }
    try {
      return CompletableFuture.supplyAsync(
              () -> interruptAfter(limit, call), Thread::startVirtualThread)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static <T> T interruptAfter(Duration limit, Supplier<T> call) {
    Deadline deadline = new Deadline();
    long started = System.nanoTime();
    Future<?> timer = TIMER.schedule(deadline::expire, limit.toMillis(), TimeUnit.MILLISECONDS);
    try {
      return call.get();
    } catch (EmailNotSent e) {
      if (e.report().status() != null || System.nanoTime() - started < limit.toNanos()) {
        throw e;
      }
      throw e.withText("No complete response within " + limit.toMillis() + " ms");
    } finally {
      timer.cancel(false);
      deadline.finish();
    }
  }

  private synchronized void expire() {
    if (!finished) {
      expired = true;
      thread.interrupt();
    }
  }

  private synchronized void finish() {
    finished = true;
    if (expired) {
      var _ = Thread.interrupted();
    }
  }
}
