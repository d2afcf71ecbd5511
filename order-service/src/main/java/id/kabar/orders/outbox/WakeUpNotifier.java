package id.kabar.orders.outbox;

import id.kabar.orders.outbox.OutboxSettings.WakeUpSettings;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.stereotype.Component;

/**
 * Sends the relays a wake-up notification after events are committed. A lost notification only
 * delays them until the next poll. A lone payment is announced at once; under load, one
 * notification covers many payments, so that the relays and consumers work in batches.
 *
 * <p>It uses a separate connection after the commit, because NOTIFY holds a cluster-wide lock until
 * its transaction ends, which would serialize the payments' commits.
 */
@Component
class WakeUpNotifier {

  private static final Logger log = LoggerFactory.getLogger(WakeUpNotifier.class);
  private static final int STEPS = 4;

  private final JdbcConnectionDetails database;
  private final WakeUpSettings settings;
  private final Counter rings;
  private final Counter losses;

  private final Thread ringer =
      Thread.ofPlatform().daemon().name("doorbell").unstarted(this::ringUntilClosed);

  /** Transactions with an event that are not over. */
  private int underway;

  /** Transactions that have committed an event since the last notification. */
  private int committed;

  /** How many transactions the last notification announced. */
  private int announced;

  /** Whether the next ring is decided, and waits for others that are about to commit. */
  private boolean gathering;

  // The ringer's own.
  private long lastRing;
  private @Nullable Connection connection;
  private boolean working = true;

  WakeUpNotifier(JdbcConnectionDetails database, OutboxSettings settings, MeterRegistry metrics) {
    this.database = database;
    this.settings = settings.wakeUp();
    this.lastRing = System.nanoTime() - this.settings.maxDelay().toNanos();
    this.rings = metrics.counter("outbox.doorbell.rings");
    this.losses = metrics.counter("outbox.doorbell.losses");
  }

  /** A transaction with an event is under way, until it is {@link #over()}. */
  synchronized void expect() {
    underway++;
  }

  /** It has committed: the bell rings when it is over, or soon after, for others too. */
  synchronized void ring() {
    committed++;
  }

  /** It is over, committed or not. */
  synchronized void over() {
    underway--;
    if (committed > 0 && (underway == 0 || !gathering)) {
      notifyAll();
    }
  }

  /** Waits until it is time to ring. */
  synchronized void awaitEvents() throws InterruptedException {
    while (committed == 0) {
      wait();
    }
    gathering = true;
    for (long left = nanosLeft(); left > 0; left = nanosLeft()) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    gathering = false;
    announced = committed;
    committed = 0;
    lastRing = System.nanoTime();
  }

  private long nanosLeft() {
    long forOthers = underway > 0 ? settings.maxDelay().toNanos() : 0;
    return lastRing + Math.max(forOthers, intervalAfter(announced).toNanos()) - System.nanoTime();
  }

  /**
   * Zero after a lone payment. A longer interval collects more payments, so it grows to its maximum
   * while they arrive faster than one per step, and otherwise shrinks back to zero.
   */
  Duration intervalAfter(int payments) {
    return settings.maxInterval().multipliedBy(Math.clamp(payments - 1, 0, STEPS)).dividedBy(STEPS);
  }

  @PostConstruct
  void open() {
    if (settings.enabled()) {
      ringer.start();
    }
  }

  @PreDestroy
  void close() throws InterruptedException {
    if (settings.enabled()) {
      ringer.interrupt();
      ringer.join(Duration.ofSeconds(2));
    }
  }

  private void ringUntilClosed() {
    Duration wait = Duration.ZERO;
    try {
      while (true) {
        awaitEvents();
        if (send()) {
          wait = Duration.ZERO;
        } else {
          wait = longer(wait);
          Thread.sleep(wait);
        }
      }
    } catch (InterruptedException closed) {
      disconnect();
    }
  }

  private Duration longer(Duration wait) {
    Duration doubled = wait.multipliedBy(2);
    if (doubled.compareTo(settings.backoff()) < 0) {
      return settings.backoff();
    }
    return doubled.compareTo(settings.maxBackoff()) < 0 ? doubled : settings.maxBackoff();
  }

  private boolean send() {
    try (Statement statement = connected().createStatement()) {
      statement.execute(OutboxSql.NOTIFY);
      rings.increment();
      if (!working) {
        log.info("Wake-up notifications work again");
      }
      working = true;
      return true;
    } catch (SQLException | RuntimeException lost) {
      if (working) {
        log.warn(
            "Failed to send a wake-up notification; relays fall back to polling: {}",
            lost.getMessage());
      }
      working = false;
      losses.increment();
      disconnect();
      return false;
    }
  }

  private Connection connected() throws SQLException {
    Connection open = connection;
    if (open == null) {
      Properties properties = new Properties();
      properties.setProperty("user", String.valueOf(database.getUsername()));
      properties.setProperty("password", String.valueOf(database.getPassword()));
      properties.setProperty("ApplicationName", "order-service doorbell");
      properties.setProperty("connectTimeout", "2");
      properties.setProperty("loginTimeout", "2");
      properties.setProperty("socketTimeout", "2");
      properties.setProperty("prepareThreshold", "0"); // the connection may lead through a pooler
      open = DriverManager.getConnection(database.getJdbcUrl(), properties);
      connection = open;
    }
    return open;
  }

  private void disconnect() {
    Connection old = connection;
    connection = null;
    if (old != null) {
      try {
        old.close();
      } catch (SQLException alreadyBroken) {
        log.debug("Failed to close the wake-up connection", alreadyBroken);
      }
    }
  }
}
