package id.kabar.notification.recovery.deliveryreports;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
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
  private final Duration maxWait;
  private final Duration maxUpload;

  /**
   * Creates the permits.
   *
   * @param maxWait for a permit
   * @param maxUpload for the start of a body, and again for its rest
   */
  WebhookBodies(Duration maxWait, Duration maxUpload) {
    this.maxWait = maxWait;
    this.maxUpload = maxUpload;
  }

  /** Passes a body to its handler; of a body above the limit, only enough to show that. */
  void read(InputStream body, int limit, Consumer<byte[]> handler)
      throws IOException, InterruptedException, TimeoutException {
    var whole = new ByteArrayOutputStream();
    readBeyond(SMALL_BYTES, body, whole);
    if (whole.size() <= SMALL_BYTES) {
      handler.accept(whole.toByteArray());
      return;
    }
    if (!permits.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException("Too many large requests are in progress.");
    }
    try {
      readBeyond(limit, body, whole);
      handler.accept(whole.toByteArray());
    } finally {
      permits.release();
    }
  }

  /** Reads until the body ends or exceeds the limit. */
  private void readBeyond(int limit, InputStream body, ByteArrayOutputStream whole)
      throws IOException {
    long begun = System.nanoTime();
    byte[] buffer = new byte[4096];
    int count;
    while (whole.size() <= limit && (count = body.read(buffer)) >= 0) {
      if (System.nanoTime() - begun > maxUpload.toNanos()) {
        throw new SocketTimeoutException();
      }
      whole.write(buffer, 0, count);
    }
  }
}
