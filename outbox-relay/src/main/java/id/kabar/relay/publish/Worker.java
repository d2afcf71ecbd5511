package id.kabar.relay.publish;

import id.kabar.relay.ReconnectBackOff;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.publish.OutboxRelay.Pace;
import id.kabar.relay.wakeup.WakeUp;
import id.kabar.relay.wakeup.WakeUpListener;
import id.kabar.support.database.ServerErrors;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.backoff.BackOffExecution;
import org.springframework.util.backoff.ExponentialBackOff;

/** Publishes batch after batch at the pace that each returns, and continues after every failure. */
final class Worker implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(Worker.class);

  /** Opens a session; again after each time one was lost. */
  interface Sessions {
    Outbox open() throws SQLException;
  }

  private final Sessions sessions;
  private final OutboxRelay relay;
  private final Broker broker;
  private final Availability database;
  private final WakeUp wakeUp;
  private final WakeUpListener listener;
  private final RelayMetrics metrics;
  private final PollIntervals polls;
  private final ExponentialBackOff retries = new ReconnectBackOff();
  private final CountDownLatch stop = new CountDownLatch(1);
  private @Nullable Outbox session;
  private BackOffExecution retry = retries.start();
  private boolean notified;

  Worker(
      RelaySettings.Poll settings,
      Sessions sessions,
      OutboxRelay relay,
      Broker broker,
      Availability database,
      WakeUp wakeUp,
      WakeUpListener listener,
      RelayMetrics metrics) {
    this.sessions = sessions;
    this.relay = relay;
    this.broker = broker;
    this.database = database;
    this.wakeUp = wakeUp;
    this.listener = listener;
    this.metrics = metrics;
    this.polls = new PollIntervals(settings, wakeUp::notifications);
  }

  @Override
  public void run() {
    try {
      while (stop.getCount() > 0) {
        keepPace(publishBatch());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      relay.close();
      closeSession();
    }
  }

  /** No lock is taken while the broker is known to be unavailable. */
  private Pace publishBatch() {
    try {
      if (!broker.reachable() && !broker.refresh()) {
        return Pace.BACK_OFF;
      }
      Outbox outbox = session;
      if (outbox == null) {
        outbox = sessions.open();
        session = outbox;
      }
      polls.beforeClaim();
      Pace pace = relay.relayOnce(outbox);
      database.succeeded();
      return pace;
    } catch (Outbox.ClaimedEventsChanged e) {
      log.error("Rolled back the batch; its events will be published again: {}", e.getMessage());
    } catch (SQLException e) {
      if (stop.getCount() > 0) {
        database.failed(reason(e));
      }
    } catch (Throwable e) { // nothing would restart the worker
      log.error("Batch failed; retrying with a new database session", e);
    }
    closeSession();
    return Pace.BACK_OFF;
  }

  private void keepPace(Pace pace) throws InterruptedException {
    if (pace == Pace.BACK_OFF) {
      stop.await(retry.nextBackOff(), TimeUnit.MILLISECONDS);
      return;
    }
    retry = retries.start();
    if (pace != Pace.IDLE) {
      metrics.foundWork(notified);
      polls.reset();
    }
    if (pace == Pace.CONTINUE) {
      notified = false;
      wakeUp.moreToDo();
    } else {
      notified = wakeUp.await(nextPoll(pace));
    }
  }

  private Duration nextPoll(Pace pace) {
    Duration interval = polls.next(pace != Pace.IDLE);
    return Duration.ofMillis(Math.min(interval.toMillis(), listener.maxPollInterval().toMillis()));
  }

  private static String reason(SQLException e) {
    String message = ServerErrors.quote(e).orElse(String.valueOf(e.getMessage()));
    return switch (String.valueOf(e.getSQLState())) {
      case "42P01" -> message + "; if the outbox tables do not exist yet, start order-service";
      case "42703", "42883" ->
          message + "; if the outbox schema is out of date, upgrade order-service";
      case "25006", "42501", "53100" ->
          "publishing is suspended because events cannot be marked published: " + message;
      default -> message;
    };
  }

  private void closeSession() {
    Outbox lost = session;
    session = null;
    if (lost != null) {
      try {
        lost.close();
      } catch (SQLException e) {
        log.debug("Failed to close a broken database session", e);
      }
    }
  }

  /** Starts no further batch. */
  void stop() {
    stop.countDown();
  }

  /** Aborts the batch in flight; its unconfirmed events are claimed again later. */
  void abort() {
    relay.abort();
  }
}
