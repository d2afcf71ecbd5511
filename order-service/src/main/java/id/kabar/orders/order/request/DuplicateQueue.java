package id.kabar.orders.order.request;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes concurrent requests for one order number wait before they take a database connection.
 * Otherwise they would fill the pool while waiting for the same database lock, and others would get
 * HTTP 503. Correctness depends only on the database lock.
 */
final class DuplicateQueue {

  private static final int STRIPES = 1024;

  private final List<Semaphore> stripes =
      Stream.generate(() -> new Semaphore(1, true)).limit(STRIPES).toList();
  private final Duration maxWait;

  DuplicateQueue(Duration maxWait) {
    this.maxWait = maxWait;
  }

  /** Runs the request after the earlier ones of its number, or after the maximum wait. */
  <T> T run(String orderNumber, Supplier<T> request) {
    Semaphore stripe = stripes.get(Math.floorMod(orderNumber.hashCode(), STRIPES));
    // A request with an Idempotency-Key already holds a connection.
    boolean acquired =
        !TransactionSynchronizationManager.isActualTransactionActive() && acquire(stripe);
    try {
      return request.get();
    } finally {
      if (acquired) {
        stripe.release();
      }
    }
  }

  private boolean acquire(Semaphore stripe) {
    try {
      return stripe.tryAcquire(maxWait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException shutdown) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
