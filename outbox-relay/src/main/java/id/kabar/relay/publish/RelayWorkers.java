package id.kabar.relay.publish;

import id.kabar.relay.wakeup.WakeUp;
import id.kabar.relay.wakeup.WakeUpListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the workers and the wake-up listener. At a stop, the batches in flight get time
 * to finish.
 */
final class RelayWorkers implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(RelayWorkers.class);
  private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(2);

  private final List<Worker> workers;
  private final WakeUp wakeUp;
  private final WakeUpListener listener;
  private final Duration finish;
  private List<Thread> threads = List.of();

  /**
   * @param finish how long a batch in flight may take to finish
   */
  RelayWorkers(List<Worker> workers, WakeUp wakeUp, WakeUpListener listener, Duration finish) {
    this.workers = workers;
    this.wakeUp = wakeUp;
    this.listener = listener;
    this.finish = finish;
  }

  @Override
  public synchronized void start() {
    listener.start();
    Thread.Builder thread = Thread.ofPlatform().daemon().name("relay-", 0);
    threads = workers.stream().map(thread::start).toList();
    log.info("Relaying with {} workers", workers.size());
  }

  @Override
  public synchronized void stop() {
    listener.stop();
    workers.forEach(Worker::stop);
    wakeUp.stop();
    boolean ended = ended(finish);
    if (!ended) {
      log.warn(
          "Kafka did not acknowledge all events within {} s; the rest will be published again",
          finish.toSeconds());
      workers.forEach(Worker::abort);
      ended = ended(ABORT_TIMEOUT);
    }
    if (ended) {
      log.info("All batches finished and all bucket locks are released");
    } else {
      log.warn(
          "Some batches did not finish; PostgreSQL releases their locks when their sessions end");
    }
    threads = List.of();
  }

  private boolean ended(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      for (Thread thread : threads) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (thread.isAlive() && (left <= 0 || !thread.join(Duration.ofMillis(left)))) {
          return false;
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public synchronized boolean isRunning() {
    return !threads.isEmpty();
  }
}
