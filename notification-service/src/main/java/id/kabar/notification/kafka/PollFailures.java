package id.kabar.notification.kafka;

import id.kabar.support.tasks.FailureStreak;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.kafka.event.ConsumerRetryAuthEvent;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.stereotype.Component;

/** Tracks the listeners whose polls keep failing, and logs each of them once a minute. */
@Component
class PollFailures {

  private static final Logger log = LoggerFactory.getLogger(PollFailures.class);

  /** Longer than the 10 seconds between two attempts to authenticate. */
  private static final Duration RECOVERED_AFTER = Duration.ofSeconds(25);

  private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  private final Clock clock;
  private final Map<String, FailureStreak<String>> byListener = new HashMap<>();
  private final Map<String, Long> loggedAt = new HashMap<>();

  PollFailures(MeterRegistry meters) {
    this.clock = meters.config().clock();
  }

  void add(String listener, Exception failure) {
    add(listener, describe(failure), failure);
  }

  /** The container retries these itself, without calling the error handler. */
  @EventListener
  void onAccessDenied(ConsumerRetryAuthEvent event) {
    add(
        event.getContainer(MessageListenerContainer.class).getListenerId(),
        switch (event.getReason()) {
          case AUTHENTICATION ->
              "Authentication with Kafka failed. Check the service's credentials and certificates.";
          case AUTHORIZATION ->
              "Kafka denied access. Grant Read on the listener's topic and group; `kabar doctor` names what is missing.";
        },
        null);
  }

  private synchronized void add(String listener, String description, @Nullable Exception failure) {
    FailureStreak<String> streak =
        byListener.computeIfAbsent(
            listener, _ -> new FailureStreak<>(clock::monotonicTime, RECOVERED_AFTER));
    long now = clock.monotonicTime();
    if (streak.onFailure(description)) {
      log.warn("Listener {} failed to poll Kafka; retrying: {}", listener, description, failure);
      loggedAt.put(listener, now);
    } else if (now - loggedAt.getOrDefault(listener, now) >= LOG_INTERVAL.toNanos()) {
      log.error(
          "Listener {} failed to poll Kafka {} times: {}", listener, streak.count(), description);
      loggedAt.put(listener, now);
    }
  }

  /** Returns the cause and the fix for each listener that keeps failing. */
  synchronized Map<String, String> persistent() {
    Map<String, String> failing = new TreeMap<>();
    byListener.forEach(
        (listener, streak) -> streak.persistent().ifPresent(cause -> failing.put(listener, cause)));
    return failing;
  }

  private static String describe(Exception failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof InconsistentGroupProtocolException) {
        return "Another application is a member of its consumer group, with another assignor."
            + " Stop that application, or give it a group of its own.";
      }
      // Snappy is not on the compile class path.
      if (cause instanceof LinkageError || cause.getClass().getSimpleName().equals("SnappyError")) {
        return "Cannot load the native library for the topic's compression. It is unpacked to "
            + System.getProperty("java.io.tmpdir")
            + ", which must be writable and not mounted noexec. Change the mount, or select another"
            + " folder with JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER, and restart the service."
            + " Cause: "
            + cause.toString().lines().findFirst().orElseThrow();
      }
    }
    Throwable root = NestedExceptionUtils.getRootCause(failure);
    return "If this persists, correct the cause and restart the service. Cause: "
        + failure
        + (root == null ? "" : "; " + root);
  }
}
