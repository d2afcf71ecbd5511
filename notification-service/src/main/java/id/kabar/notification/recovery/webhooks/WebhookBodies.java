package id.kabar.notification.recovery.webhooks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Bounds the bodies that the public port holds at once. Some providers sign the body, so it is read
 * before its sender is known. A small body never waits, because {@link WebhookPort} bounds the
 * connections.
 */
final class WebhookBodies {

  static final int SMALL_BYTES = 16 * 1024;
  static final int MAX_LARGE_BODIES = 8;

  private final Semaphore permits = new Semaphore(MAX_LARGE_BODIES, true);
  private final Duration timeout;

  /**
   * @param timeout for the wait for a permit, and again for the upload that holds it
   */
  WebhookBodies(Duration timeout) {
    this.timeout = timeout;
  }

  /** Passes a body to its handler; of a body above the limit, only enough to show that. */
  void read(InputStream body, int limit, Consumer<byte[]> handler)
      throws IOException, InterruptedException, TimeoutException {
    byte[] start = body.readNBytes(SMALL_BYTES + 1);
    if (start.length <= SMALL_BYTES) {
      handler.accept(start);
      return;
    }
    if (!permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException("Too many large requests are in progress.");
    }
    try {
      handler.accept(withRest(start, body, limit));
    } finally {
      permits.release();
    }
  }

  /** The buffer holds the start of the body. */
  private byte[] withRest(byte[] buffer, InputStream rest, int limit)
      throws IOException, TimeoutException {
    long begun = System.nanoTime();
    var whole = new ByteArrayOutputStream();
    for (int count = buffer.length; count >= 0; count = rest.read(buffer)) {
      whole.write(buffer, 0, count);
      if (whole.size() > limit) {
        break;
      }
      if (System.nanoTime() - begun > timeout.toNanos()) {
        throw new TimeoutException("The body arrives too slowly.");
      }
    }
    return whole.toByteArray();
  }
}
