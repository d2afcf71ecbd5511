package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.EmailNotSent;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one connection of a burst log in first, and gives its rejection to the others. Eight
 * connections with a changed password would be enough for a ban.
 */
final class FirstLogin {

  private static final Duration BURST = Duration.ofSeconds(5);

  private final ReentrantLock lock = new ReentrantLock();
  private long endedAt = System.nanoTime() - BURST.toNanos();
  private @Nullable EmailNotSent rejection;

  <T> T connect(Supplier<T> connect) {
    long requestedAt = System.nanoTime();
    lock.lock();
    try {
      if (rejection != null && endedAt - requestedAt > 0) {
        throw rejection;
      }
      if (rejection != null || requestedAt - endedAt >= BURST.toNanos()) {
        return first(connect);
      }
    } finally {
      lock.unlock();
    }
    return connect.get();
  }

  private <T> T first(Supplier<T> connect) {
    try {
      rejection = null;
      return connect.get();
    } catch (EmailNotSent e) {
      rejection = e.report().rejectsLogin() ? e : null;
      throw e;
    } finally {
      endedAt = System.nanoTime();
    }
  }
}
