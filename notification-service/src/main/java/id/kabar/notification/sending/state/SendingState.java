package id.kabar.notification.sending.state;

import static java.util.stream.Collectors.toSet;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.ProbeLease;
import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Diagnosis;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.FailureDetector;
import id.kabar.notification.sending.failure.Pauses;
import id.kabar.notification.sending.failure.Signature;
import id.kabar.notification.sending.failure.SuspendingReply;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.DatabaseErrors;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * This instance's view of the {@link SendingStateMachine}, to which it reports the results of its
 * calls.
 */
@Component
public class SendingState extends ProviderState implements ProbeLease {

  private static final Logger log = LoggerFactory.getLogger(SendingState.class);

  private final ProviderTable table;
  private final FailedCalls failedCalls;
  private final FailureDetector detector;
  private final Pauses pauses;
  private final NotificationSettings.Hold hold;

  private volatile SendingStatus status = SendingStatus.ACTIVE;

  SendingState(
      ProviderTable table,
      FailedCalls failedCalls,
      CircuitBreakerRegistry breakers,
      NotificationSettings settings) {
    CircuitBreaker breaker = breakers.circuitBreaker("email");
    this.table = table;
    this.failedCalls = failedCalls;
    this.detector = new FailureDetector(breaker);
    this.pauses = new Pauses(breaker, new Random());
    this.hold = settings.outage().deadLetterAfter();
  }

  /** The state as last read, which the send loop does twice a second. */
  public SendingStatus status() {
    return status;
  }

  /** Reads the state from the database. */
  public synchronized SendingStatus refresh() {
    SendingStatus before = status;
    SendingStatus now = table.read().status();
    if (now.mode() != SendingMode.ACTIVE) {
      restartRamp();
    }
    if (before.outage() != null && now.outage() == null) {
      detector.onRecovery();
    }
    status = now;
    logChange(before, now);
    return now;
  }

  private static void logChange(SendingStatus before, SendingStatus now) {
    if (before.manual() != now.manual()) {
      log.warn("Sending was set to {} by {}", now.manual(), now.manualBy());
    } else if (before.reason() != now.reason()) {
      switch (now.reason()) {
        case null -> log.info("Sending resumed");
        case REFUSED -> log.error("Sending suspended: {}", now.describe());
        default -> {
          // After another suspension, one failed probe changes the reason without the breaker.
          boolean breaker = now.reason() == SuspensionReason.OUTAGE && before.reason() == null;
          log.warn(
              "Sending suspended{}: {}", breaker ? " by the circuit breaker" : "", now.describe());
        }
      }
    }
  }

  @Override
  public boolean isActive() {
    return status.mode() == SendingMode.ACTIVE;
  }

  /** Whether an outage has outlasted the hold. Account and quota failures wait indefinitely. */
  boolean isHoldExpired() {
    SendingStatus now = status;
    return (now.reason() == SuspensionReason.OUTAGE
            || (now.reason() == SuspensionReason.THROTTLED && !now.quota()))
        && now.outage() != null
        && hold.isOver(now.outage());
  }

  /** Whether a fallback provider should take over. */
  boolean needsFallback() {
    SendingStatus now = status;
    return now.reason() == SuspensionReason.OUTAGE
        || (now.reason() == SuspensionReason.THROTTLED && now.quota())
        || isHoldExpired();
  }

  boolean isUnavailableFor(UUID eventId) {
    return detector.isUnavailableFor(eventId);
  }

  @Override
  public void onSuccess(Call call) {
    detector.onSuccess(call);
    rampUp();
    if (status.outage() != null) {
      share(state -> state.afterSuccess(call));
    }
  }

  @Override
  public Failure onFailure(Call call, Diagnosis diagnosis, RefusalMark mark) {
    SendingStatus before = status;
    Failure failure = detector.onFailure(call, diagnosis, mark, isSuspendedFor(diagnosis, before));
    if (failure.affectsAll() || call.probe()) {
      Duration pause = pauses.untilTimedProbe(failure, before.outage());
      share(state -> state.afterFailure(call, failure, pause));
    }
    return failure;
  }

  /** Empty unless sending is suspended for an account or quota failure. */
  public Optional<SuspendingReply> suspendingReply(SendingStatus state) {
    return Optional.ofNullable(state.rejection())
        .map(text -> new SuspendingReply(signaturesOf(text), Signature.of(text)));
  }

  private Set<Signature> signaturesOf(String rejection) {
    return failedCalls.signaturesOf(rejection).stream().map(Signature::new).collect(toSet());
  }

  private boolean isSuspendedFor(Diagnosis diagnosis, SendingStatus before) {
    try {
      return suspendingReply(before)
          .filter(reply -> reply.isSameAs(diagnosis.signature(), diagnosis.report().masked()))
          .isPresent();
    } catch (DataAccessException e) {
      log.warn("Failed to read the reply that suspended sending: {}", DatabaseErrors.describe(e));
      return true; // in doubt, the email is retried
    }
  }

  @Override
  public void onProbeSkipped() {
    share(SendingStateMachine::probeSkipped);
  }

  /** The settings may have changed, so a rejected account is tried again without its pause. */
  public void retryAccount() {
    if (status.refusal() != null) {
      share(SendingStateMachine::retryAccount);
    }
  }

  /** Never fails: the result of the call must be recorded regardless. */
  private void share(UnaryOperator<SendingStateMachine> transition) {
    try {
      table.update(transition);
      // A claim under a rate limit has not committed yet, and still holds the row's lock.
      if (!TransactionSynchronizationManager.isActualTransactionActive()) {
        refresh();
      }
    } catch (DataAccessException | TransactionException e) {
      log.warn("Failed to store the sending state: {}", DatabaseErrors.describe(e));
    }
  }
}
