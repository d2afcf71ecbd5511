package id.kabar.orders.api;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.http.HttpHeaders;
import org.springframework.web.ErrorResponseException;

/** Bounds the requests that need much memory. The others wait in order, and then get HTTP 503. */
public final class Permits {

  private static final int TIMEOUT_SECONDS = 10;

  private final Semaphore permits;
  private final String holders;

  /**
   * @param holders what needs a permit, in the plural
   */
  public Permits(int count, String holders) {
    this.permits = new Semaphore(count, true);
    this.holders = holders;
  }

  /**
   * Waits for a permit.
   *
   * @throws ErrorResponseException if no permit became free in time
   */
  public void acquire() {
    try {
      if (permits.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException shutdown) {
      Thread.currentThread().interrupt();
    }
    ErrorResponseException overloaded =
        Problem.OVERLOADED.exception(
            "Too many " + holders + " are in progress. Retry in one second.");
    overloaded.getHeaders().set(HttpHeaders.RETRY_AFTER, "1");
    throw overloaded;
  }

  public void release() {
    permits.release();
  }
}
