package id.kabar.orders.outbox;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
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
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.stereotype.Component;

/**
 * Sends the relays a wake-up notification after events are committed. A lost notification only
 * delays them until the next poll. {@link WakeUpTiming} decides when to send one.
 *
 * <p>It uses a separate connection after the commit, because NOTIFY holds a cluster-wide lock until
 * its transaction ends, which would serialize the payments' commits.
 */
@Component
class WakeUpNotifier {

  private static final Logger log = LoggerFactory.getLogger(WakeUpNotifier.class);

  private final JdbcConnectionDetails database;
  private final WakeUpSettings settings;
  private final WakeUpTiming timing;
  private final Counter sent;
  private final Counter failed;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("wake-up").unstarted(this::notifyUntilClosed);

  private volatile int waitingWriters;

  // Accessed by that thread only.
  private @Nullable Connection connection;
  private boolean working = true;

  WakeUpNotifier(
      JdbcConnectionDetails database,
      DataSource dataSource,
      OutboxSettings settings,
      MeterRegistry metrics)
      throws SQLException {
    HikariDataSource pool = dataSource.unwrap(HikariDataSource.class);
    this.database = database;
    this.settings = settings.wakeUp();
    this.timing = new WakeUpTiming(this.settings.maxInterval(), () -> usageByOthers(pool));
    this.sent = metrics.counter("outbox.doorbell.rings");
    this.failed = metrics.counter("outbox.doorbell.losses");
  }

  /** Call it after an event's commit, while the transaction still holds its connection. */
  void committed() {
    timing.committed();
  }

  void setWaitingWriters(int count) {
    waitingWriters = count;
  }

  private double usageByOthers(HikariDataSource pool) {
    HikariPoolMXBean started = pool.getHikariPoolMXBean();
    return started == null
        ? 0
        : (started.getActiveConnections() + waitingWriters - 1.0) / pool.getMaximumPoolSize();
  }

  @PostConstruct
  void open() {
    if (settings.enabled()) {
      thread.start();
    }
  }

  @PreDestroy
  void close() throws InterruptedException {
    if (settings.enabled()) {
      thread.interrupt();
      thread.join(Duration.ofSeconds(2));
    }
  }

  private void notifyUntilClosed() {
    Duration wait = Duration.ZERO;
    try {
      while (true) {
        timing.awaitDue();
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
      sent.increment();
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
      failed.increment();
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
      properties.setProperty("ApplicationName", "order-service wake-up");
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
