package id.kabar.notification.provider.bounces;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.springframework.util.StringUtils;

/**
 * Ends an IMAP request that returns no further message for two minutes. A socket's timeout cannot,
 * because every byte restarts it. Each request runs on a virtual thread, whose interruption closes
 * the socket.
 */
final class Watchdog {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Jakarta Mail keeps all responses to a request in memory. */
  private static final int MAX_RESPONSES = 20_000;

  /** The server has not completed a response, which is no fault of a message. */
  static final class Stalled extends MessagingException {
    private static final long serialVersionUID = 1L;

    private Stalled(String request) {
      super("The request was: " + StringUtils.truncate(request));
    }
  }

  private final LongSupplier nanoTime;
  private final Set<Integer> returned = ConcurrentHashMap.newKeySet();
  private final AtomicInteger responses = new AtomicInteger();
  private volatile long progressAt;

  Watchdog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Runs one request at a time. Its name is for the operator. */
  <T> T call(String name, Callable<T> request) throws MessagingException {
    returned.clear();
    responses.set(0);
    progressAt = nanoTime.getAsLong();
    var task = new FutureTask<>(request);
    Thread thread = Thread.startVirtualThread(task);
    try {
      while (!thread.join(Duration.ofMillis(200))) {
        if (nanoTime.getAsLong() - progressAt >= TIMEOUT.toNanos()) {
          throw new Stalled(name);
        }
      }
      if (responses.get() > MAX_RESPONSES) {
        throw new Stalled(name);
      }
      return task.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case MessagingException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Stalled(name);
    } finally {
      task.cancel(true);
    }
  }

  /** Precedes each response of the server. */
  void beforeResponse() throws IOException {
    if (responses.incrementAndGet() > MAX_RESPONSES || Thread.currentThread().isInterrupted()) {
      throw new IOException("The request was abandoned");
    }
  }

  void note(Response response) {
    if (response instanceof FetchResponse message
        && message.getItem(BODY.class) != null
        && returned.add(message.getNumber())) {
      progressAt = nanoTime.getAsLong();
    }
  }
}
