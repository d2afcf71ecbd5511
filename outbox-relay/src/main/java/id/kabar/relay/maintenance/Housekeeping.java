package id.kabar.relay.maintenance;

import id.kabar.relay.RelaySettings;
import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.monitoring.OutboxStatus;
import id.kabar.relay.publish.Broker;
import id.kabar.relay.publish.RelayMetrics;
import id.kabar.relay.wakeup.WakeUpListener;
import id.kabar.support.tasks.PeriodicTasks;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.DependsOn;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Runs the periodic tasks beside publishing: measuring, replays, topics and the archive's
 * partitions. Each has a thread, so that none holds up another.
 */
@Component
@DependsOn("relayWorkers") // stops before them
final class Housekeeping implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

  private final ScheduledExecutorService tasks =
      Executors.newScheduledThreadPool(
          5, Thread.ofPlatform().daemon().name("housekeeping-", 1).factory());
  private final JdbcClient jdbc;
  private final OutboxMonitor monitor;
  private final Broker broker;
  private final RelayMetrics metrics;
  private final RelaySettings settings;
  private final PeriodicTasks policy;
  private volatile boolean running;

  Housekeeping(
      JdbcClient jdbc,
      OutboxMonitor monitor,
      Broker broker,
      RelayMetrics metrics,
      RelaySettings settings,
      PeriodicTasks policy) {
    this.jdbc = jdbc;
    this.monitor = monitor;
    this.broker = broker;
    this.metrics = metrics;
    this.settings = settings;
    this.policy = policy;
  }

  @Override
  public void start() {
    running = true;
    every(settings.health().sampleInterval(), "OutboxMonitor.measure", monitor::measure);
    every(Duration.ofMillis(500), "Housekeeping.replay", this::replay);
    every(settings.topics().refresh(), "Broker.refresh", broker::refresh);
    every(Duration.ofMinutes(1), "Housekeeping.extendArchive", this::extendArchive);
    every(Duration.ofHours(1), "Housekeeping.pruneArchive", this::pruneArchive);
  }

  @Override
  public void stop() {
    running = false;
    tasks.shutdown();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the policy handles failures
  private void every(Duration pause, String name, Runnable task) {
    tasks.scheduleWithFixedDelay(
        () -> policy.run(name, task), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Queries nothing unless the last measurement found a running replay. */
  private void replay() {
    OutboxStatus status = monitor.last();
    if (status == null) {
      PeriodicTasks.markSkipped();
      return;
    }
    if (status.replays() == 0) {
      return;
    }
    int moved = number("select outbox_replay_step()");
    if (moved > 0) {
      metrics.replayed(moved);
      WakeUpListener.notifyRelays(jdbc);
      log.info("Queued {} archived events for replay", moved);
    }
  }

  private void extendArchive() {
    int days = settings.archive().daysAhead();
    int made = number("select outbox_archive_extend(?)", days);
    if (made > 0) {
      log.info("Created {} archive partitions, {} days ahead", made, days);
    }
  }

  private void pruneArchive() {
    int days = (int) settings.archive().retention().toDays();
    int dropped = number("select outbox_archive_prune(?)", days);
    if (dropped > 0) {
      log.info("Dropped {} partitions of the archive, older than {} days", dropped, days);
    }
  }

  private int number(String sql, Object... parameters) {
    return jdbc.sql(sql).params(parameters).query(Integer.class).single();
  }
}
