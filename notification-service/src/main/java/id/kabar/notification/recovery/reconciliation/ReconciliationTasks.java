package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.restore.CheckpointCopy;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerVerifier;
import id.kabar.notification.restore.UnrecordedEvents;
import id.kabar.notification.settings.ReconciliationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.stereotype.Component;

/**
 * Runs restore detection and reconciliation periodically, and records their failures. They are not
 * {@code @Scheduled} methods, because the checkpoint must be copied until the last email of a
 * shutdown has been sent.
 */
@Component
class ReconciliationTasks implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(ReconciliationTasks.class);
  private static final Duration VERIFY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration COPY_INTERVAL = Duration.ofMillis(200);

  private final TaskScheduler scheduler;
  private final ReconciliationSettings settings;
  private final LedgerCheckpoints ledger;
  private final LedgerVerifier verifier;
  private final UnrecordedEvents unrecorded;
  private final Reconciler reconciler;
  private final String copyTask;
  private final TaskFailures failures;
  private final List<Future<?>> scheduled = new ArrayList<>();
  private volatile boolean running;

  ReconciliationTasks(
      TaskScheduler scheduler,
      ReconciliationSettings settings,
      LedgerCheckpoints ledger,
      LedgerVerifier verifier,
      UnrecordedEvents unrecorded,
      Reconciler reconciler,
      TaskFailures failures,
      CheckpointCopy copy) {
    this.scheduler = scheduler;
    this.settings = settings;
    this.ledger = ledger;
    this.verifier = verifier;
    this.unrecorded = unrecorded;
    this.reconciler = reconciler;
    this.failures = failures;
    this.copyTask =
        "copy the ledger checkpoint to Kafka (requires Read on group " + copy.group() + ")";
  }

  @Override
  public void start() {
    running = true;
    if (settings.enabled()) {
      ledger.enable();
      schedule("verify the ledger", VERIFY_INTERVAL, verifier::verify);
      schedule(copyTask, COPY_INTERVAL, verifier::copyCheckpoint);
      schedule("reconcile events", settings.interval(), reconciler::run);
      schedule(
          "review events from before the upgrade",
          settings.interval(),
          unrecorded::collectOlderReports);
    } else {
      log.warn(
          "Reconciliation is off (notification.reconciliation.enabled=false): lost events are not detected");
      // Repeated, because a restore can bring back a row that was written while it was on.
      schedule("disable ledger verification", settings.interval(), ledger::disable);
    }
  }

  private void schedule(String name, Duration interval, Runnable task) {
    scheduled.add(scheduler.scheduleWithFixedDelay(() -> run(name, task), interval));
  }

  private void run(String name, Runnable task) {
    try {
      task.run();
      if (failures.clear(name)) {
        log.info("Reconciliation task recovered: {}", name);
      }
    } catch (RuntimeException e) {
      String failure = "Failed to " + name + ": " + Reconciler.causeOf(e);
      if (failures.record(name, failure) && isRunning()) {
        if (e instanceof UnknownTopicOrPartitionException) { // usual on a first start
          log.info("Waiting for outbox-relay to create the topic, in order to {}", name);
        } else {
          log.warn("{}; retrying", failure);
        }
        log.debug("Stack trace of that failure", e);
      }
    }
  }

  @Override
  public void stop() {
    running = false;
    scheduled.forEach(task -> task.cancel(false));
    scheduled.clear();
    try {
      Thread.startVirtualThread(this::saveState).join(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void saveState() {
    try {
      verifier.copyCheckpoint();
      reconciler.releaseLease();
    } catch (RuntimeException e) {
      log.warn("Failed to save the reconciliation state at shutdown: {}", Reconciler.causeOf(e));
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** Starts before the first email is claimed and stops after the last one is sent. */
  @Override
  public int getPhase() {
    return -1;
  }
}
