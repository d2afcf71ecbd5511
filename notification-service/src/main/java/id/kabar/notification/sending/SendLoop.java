package id.kabar.notification.sending;

import id.kabar.notification.inbox.OutageHold;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendLoopHealth;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.store.DatabaseErrors;
import java.time.Duration;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** The thread that flushes results, claims due emails, and dead-letters them in a long outage. */
@Component
public class SendLoop implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(SendLoop.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);
  private static final Duration MIN_STOP_TIMEOUT = Duration.ofSeconds(8);

  private final RunState state;
  private final Claimer claimer;
  private final Dispatcher dispatcher;
  private final LargeEmailLimits limits;
  private final SendingState sending;
  private final Routes routes;
  private final OutageHold outageHold;
  private final EmailProviders providers;
  private final SendLoopHealth health;
  private @Nullable Thread thread;
  private boolean firstPoll = true;
  private long polledAt = System.nanoTime() - POLL_INTERVAL.toNanos();

  SendLoop(
      RunState state,
      Claimer claimer,
      Dispatcher dispatcher,
      LargeEmailLimits limits,
      SendingState sending,
      Routes routes,
      OutageHold outageHold,
      EmailProviders providers,
      SendLoopHealth health) {
    this.state = state;
    this.claimer = claimer;
    this.dispatcher = dispatcher;
    this.limits = limits;
    this.sending = sending;
    this.routes = routes;
    this.outageHold = outageHold;
    this.providers = providers;
    this.health = health;
  }

  /** Makes the loop claim before its next poll. Call after new emails are committed. */
  public void wakeUp() {
    claimer.onEnqueued();
    dispatcher.wakeUp();
  }

  private void run() {
    try {
      while (isRunning() || !dispatcher.isIdle()) {
        runOnce();
      }
      // In a rolling restart, this instance may have tried the old password last.
      sending.retryAccount();
    } catch (InterruptedException e) {
      log.warn("Stopped before all results were recorded; the remaining claims will expire");
    }
  }

  private void runOnce() throws InterruptedException {
    try {
      dispatcher.writeResults();
      boolean foundWork = isRunning() && claim();
      health.loop().onSuccess();
      if (!foundWork && (isRunning() || !dispatcher.isIdle())) {
        dispatcher.awaitWork(POLL_INTERVAL);
      }
    } catch (RuntimeException e) {
      health.loop().onFailure(e);
      if (e instanceof DataAccessException || e instanceof TransactionException) {
        log.warn(
            "Failed to claim emails or record results; retrying: {}", DatabaseErrors.describe(e));
      } else {
        log.error("Unexpected error in the send loop; retrying", e);
      }
      Thread.sleep(FAILURE_PAUSE);
    }
  }

  private boolean claim() {
    if (System.nanoTime() - polledAt >= POLL_INTERVAL.toNanos()) {
      polledAt = System.nanoTime();
      claimer.poll();
      if (firstPoll) {
        firstPoll = false;
        sending.retryAccount();
      }
    }
    return claimer.claimDue() || giveUpAfterLongOutage();
  }

  private boolean giveUpAfterLongOutage() {
    return routes.isGivingUp()
        && sending.status().mode() == SendingMode.SUSPENDED
        && outageHold.deadLetterWaiting();
  }

  @Override
  public void start() {
    state.start();
    thread = Thread.ofPlatform().daemon().name("inbox").start(this::run);
  }

  /** Waits for the calls in flight and their results. */
  @Override
  public void stop() {
    state.stop();
    dispatcher.wakeUp();
    try {
      if (thread != null && !thread.join(stopTimeout())) {
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A download and its call do not add up, because no call starts after the stop. */
  Duration stopTimeout() {
    return providers.all().stream()
        .map(provider -> limits.longestStep(provider).plusSeconds(1))
        .reduce(MIN_STOP_TIMEOUT, BinaryOperator.maxBy(Duration::compareTo));
  }

  @Override
  public boolean isRunning() {
    return state.isRunning();
  }

  /** Starts before the Kafka listeners and stops after them. */
  @Override
  public int getPhase() {
    return 0;
  }
}
