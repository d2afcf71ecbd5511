package id.kabar.relay.wakeup;

import id.kabar.relay.ReconnectBackOff;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.DatabaseSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.BackOffExecution;

/**
 * Receives the notifications that writers send after their commits, on a session of its own. They
 * only save waiting: the workers poll as well.
 *
 * <p>A proxy that pools transactions accepts LISTEN and delivers nothing, which looks like an
 * outbox without writers. So the relay periodically sends itself a test notification, on a channel
 * of its own and through another connection. While none arrives, the log and health report it, the
 * workers poll more often, and the session is reopened.
 */
@Component
public final class WakeUpListener implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(WakeUpListener.class);
  private static final String CHANNEL = "outbox";
  private static final int LISTEN_FOR_MILLIS = 1000;

  private final JdbcConnectionDetails database;
  private final JdbcClient jdbc;
  private final WakeUp wakeUp;
  private final RelaySettings settings;
  private final String testChannel = CHANNEL + "_" + UUID.randomUUID().toString().replace('-', '_');
  private final CountDownLatch stop = new CountDownLatch(1);
  private volatile boolean failing;
  private boolean awaitsTest;
  private long testedAt;

  /**
   * @param jdbc sends the test notifications
   */
  WakeUpListener(
      JdbcConnectionDetails database, JdbcClient jdbc, WakeUp wakeUp, RelaySettings settings) {
    this.database = database;
    this.jdbc = jdbc;
    this.wakeUp = wakeUp;
    this.settings = settings;
  }

  /** Wakes a worker of one relay. */
  public static void notifyRelays(JdbcClient jdbc) {
    notify(jdbc, CHANNEL);
  }

  private static void notify(JdbcClient jdbc, String channel) {
    jdbc.sql("select pg_notify(?, '')").param(channel).query().singleRow();
  }

  /** Listens on a thread of its own, unless it is switched off. */
  public void start() {
    if (settings.wakeUp().enabled()) {
      Thread.ofPlatform().daemon().name("wake-up-listener").start(this);
    }
  }

  public void stop() {
    stop.countDown();
  }

  @Override
  public void run() {
    BackOffExecution pauses = new ReconnectBackOff().start();
    try {
      do {
        if (listen()) {
          pauses = new ReconnectBackOff().start();
        }
      } while (!stop.await(pauses.nextBackOff(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns when the session is lost or receives nothing: whether it has received a test
   * notification.
   */
  private boolean listen() {
    boolean received = false;
    try (Connection connection =
            DatabaseSession.open(database, settings.timeouts(), "outbox-relay-doorbell");
        Statement statement = connection.createStatement()) {
      statement.execute("listen " + CHANNEL + "; listen " + testChannel);
      wakeUp.newEvents(); // what was committed before this session listened
      PGConnection listening = connection.unwrap(PGConnection.class);
      WakeUpLock lock = new WakeUpLock(statement);
      test();
      while (stop.getCount() > 0) {
        for (PGNotification notification : listening.getNotifications(LISTEN_FOR_MILLIS)) {
          if (notification.getName().equals(CHANNEL)) {
            wakeUp.newEvents();
          } else {
            received = true;
            testArrived();
          }
        }
        if (received) { // so the session does not lead through a pooler
          wakeUp.setStandby(!lock.tryHold());
        }
        Duration sinceTest = Duration.ofNanos(System.nanoTime() - testedAt);
        if (awaitsTest && sinceTest.compareTo(settings.wakeUp().testTimeout()) > 0) {
          testTimedOut();
          return received;
        }
        if (!awaitsTest && sinceTest.compareTo(pauseBetweenTests()) > 0) {
          test();
        }
      }
    } catch (SQLException e) {
      log.debug(
          "Failed to listen for wake-up notifications; falling back to polling: {}",
          e.getMessage());
    } finally {
      wakeUp.setStandby(false);
    }
    return received;
  }

  /** Only a test that arrives ends a failure, so one that could not be sent is repeated soon. */
  private Duration pauseBetweenTests() {
    return failing ? settings.wakeUp().testTimeout() : settings.wakeUp().testInterval();
  }

  private void test() {
    testedAt = System.nanoTime();
    try {
      notify(jdbc, testChannel);
      awaitsTest = true;
    } catch (DataAccessException e) {
      awaitsTest = false;
      log.debug("Failed to send the test notification: {}", e.getMessage());
    }
  }

  private void testArrived() {
    awaitsTest = false;
    if (failing) {
      failing = false;
      log.info("The relay receives its test notifications again");
    }
  }

  private void testTimedOut() {
    if (!failing) {
      failing = true;
      log.warn(
          "Test wake-up notification timed out after {} ms; polling more often."
              + " A proxy that pools transactions cannot deliver notifications:"
              + " connect the relay directly, or set relay.wake-up.enabled to false",
          settings.wakeUp().testTimeout().toMillis());
    }
  }

  /** Whether the test notification does not arrive, so that new events wait for the poll. */
  public boolean isFailing() {
    return failing;
  }

  /** {@code hears}, {@code deaf} or {@code off}. */
  public String state() {
    return settings.wakeUp().enabled() ? (failing ? "deaf" : "hears") : "off";
  }

  /** How long a worker may wait for a notification before it polls. */
  public Duration maxPollInterval() {
    RelaySettings.Poll poll = settings.poll();
    boolean woken = settings.wakeUp().enabled() && !failing && !wakeUp.isStandby();
    return woken ? poll.maxInterval() : poll.fallbackInterval();
  }
}
