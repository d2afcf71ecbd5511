package id.kabar.spring;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** An appender may mail each warning, which fails again. A quick repeat goes to stderr instead. */
final class ThrottledWarning {

  private final Map<Class<?>, Instant> pausedUntil = new ConcurrentHashMap<>();

  void report(Throwable failure, Runnable warn) {
    if (Instant.now().isBefore(pausedUntil.getOrDefault(failure.getClass(), Instant.MIN))) {
      System.err.println("A failure in Kabar's mail sender has recurred: " + failure);
    } else {
      pausedUntil.put(failure.getClass(), Instant.now().plusSeconds(60));
      warn.run();
    }
  }
}
