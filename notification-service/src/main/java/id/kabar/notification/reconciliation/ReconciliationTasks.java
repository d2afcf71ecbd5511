package id.kabar.notification.reconciliation;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.ledger.CheckpointCopy;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.ledger.LedgerVerifier;
import id.kabar.notification.settings.ReconciliationSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Runs the periodic tasks and keeps their latest failures. Each has its own thread, so that a
 * request that hangs delays neither the others nor the application's shared scheduler.
 */
@Component
class ReconciliationTasks implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(ReconciliationTasks.class);
  private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration COPY_INTERVAL = Duration.ofMillis(200);

  private final ReconciliationSettings settings;
  private final LedgerCheckpoints ledger;
  private final LedgerVerifier verifier;
  private final Reconciler reconciler;
  private final String copyTask;
  private final Map<String, String> failures = new ConcurrentSkipListMap<>();
  private volatile @Nullable ScheduledExecutorService threads;

  ReconciliationTasks(
      ReconciliationSettings settings,
      LedgerCheckpoints ledger,
      LedgerVerifier verifier,
      Reconciler reconciler,
      CheckpointCopy copy) {
    this.settings = settings;
    this.ledger = ledger;
    this.verifier = verifier;
    this.reconciler = reconciler;
    this.copyTask =
        "copy the ledger checkpoint to Kafka (requires Read on group " + copy.group() + ")";
  }

  /** Why a task of this instance currently fails. */
  Optional<String> failure() {
    return failures.values().stream().findFirst();
  }

  @Override
  public void start() {
    threads =
        Executors.newScheduledThreadPool(3, Thread.ofVirtual().name("reconciliation").factory());
    if (settings.enabled()) {
      ledger.enable();
      schedule("verify the ledger", VERIFY_INTERVAL, verifier::verify);
      schedule(copyTask, COPY_INTERVAL, verifier::copyCheckpoint);
      schedule("reconcile events", settings.interval(), reconciler::run);
    } else {
      log.warn(
          "Reconciliation is off (notification.reconciliation.enabled=false): lost events are not detected");
      // Repeated, because a restore can bring back a row that was written while it was on.
      schedule("disable ledger verification", settings.interval(), ledger::disable);
    }
  }

  private void schedule(String name, Duration interval, Runnable task) {
    var _ =
        requireNonNull(threads)
            .scheduleWithFixedDelay(
                () -> run(name, task), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void run(String name, Runnable task) {
    try {
      task.run();
      if (failures.remove(name) != null) {
        log.info("Reconciliation task recovered: {}", name);
      }
    } catch (RuntimeException e) {
      String failure = "Failed to " + name + ": " + Reconciler.causeOf(e);
      if (failures.put(name, failure) == null && isRunning()) {
        log.warn("{}; retrying", failure);
        log.debug("Stack trace of that failure", e);
      }
    }
  }

  @Override
  public void stop() {
    ScheduledExecutorService running = threads;
    threads = null;
    if (running == null) {
      return;
    }
    running.shutdown();
    try {
      Thread.startVirtualThread(this::handOver).join(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void handOver() {
    try {
      verifier.copyCheckpoint();
      reconciler.releaseLease();
    } catch (RuntimeException e) {
      log.warn("Failed to save the reconciliation state at shutdown: {}", Reconciler.causeOf(e));
    }
  }

  @Override
  public boolean isRunning() {
    return threads != null;
  }

  /** Starts before the first email is claimed and stops after the last one is sent. */
  @Override
  public int getPhase() {
    return -1;
  }
}
