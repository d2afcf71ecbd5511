package id.kabar.notification.sending.state;

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The primary provider's state machine. Each transition returns the next state, and has no other
 * effect. The only other transition is the claim of a probe, which claim.sql makes atomically: it
 * moves the next probe to the end of the claim, and lets no untried email precede it.
 *
 * @param now the database's time when the state was read
 * @param outage null unless the provider has failed since it last accepted an email
 * @param suspension null unless only a probe can resume sending
 * @param throttledUntil the end of the latest pause after which sending resumes without a probe
 */
record SendingStateMachine(
    Instant now,
    Manual manual,
    @Nullable Outage outage,
    @Nullable Suspension suspension,
    @Nullable Instant throttledUntil) {

  /** As in the SQL function {@code pause_is_running}, which gives the reason. */
  private static final Duration MAX_TIME_AHEAD = Duration.ofMinutes(6);

  /** After so many, the account is at fault, and a backlog must not be tried at full speed. */
  private static final int MANY_FAILURES_IN_DOUBT = 100;

  /** The latest command of an operator. */
  record Manual(
      ManualControl control, Instant since, @Nullable String by, @Nullable String reason) {}

  /** The hold of waiting emails counts from {@code since}. */
  record Outage(Instant since, @Nullable String lastFailure) {}

  /**
   * Why emails wait for a probe, and when the next one may start.
   *
   * @param nextProbeAt when any email may probe
   * @param untriedProbeAt when an untried email may probe; null if not before the others
   * @param accountPauseEnd the end of the pause after an account or quota failure. It outlasts a
   *     skipped probe, and also applies while sending is forced
   * @param refusal how the provider rejected the account
   * @param failuresInDoubt failures that may have concerned only their emails
   */
  record Suspension(
      Instant nextProbeAt,
      @Nullable Instant untriedProbeAt,
      @Nullable Instant accountPauseEnd,
      @Nullable String refusal,
      boolean quota,
      int failuresInDoubt) {

    Suspension withTimes(Instant next, @Nullable Instant untried, @Nullable Instant pauseEnd) {
      return new Suspension(next, untried, pauseEnd, refusal, quota, failuresInDoubt);
    }
  }

  SendingStateMachine afterSuccess(Call call) {
    if (call.shopCopy() && refusal() != null) {
      return probeSkipped(); // only a customer's email proves that the account works
    }
    // Any other call may have started before the suspension.
    boolean conclusive = call.probe() || manual.control() == ManualControl.FORCED;
    return conclusive || suspension == null ? resumed() : this;
  }

  SendingStateMachine afterFailure(Call call, Failure failure, Duration pause) {
    if (suspends(call, failure)) {
      return suspended(failure, now.plus(pause));
    }
    boolean throttles =
        failure.affectsAll()
            && (failure.retryAfter().isPositive() || failure.kind() == FailureKind.RATE_LIMIT);
    SendingStateMachine next = throttles ? throttled(failure, now.plus(pause)) : this;
    if (!call.probe()) {
      return next;
    }
    return endsOutage(failure) ? next.resumed() : next.probeSkipped();
  }

  /** Ends the lease of a probe that has shown nothing. The pause of the account continues. */
  SendingStateMachine probeSkipped() {
    if (suspension == null) {
      return this;
    }
    Instant pauseEnd = suspension.accountPauseEnd();
    return pauseEnd != null && pauseEnd.isAfter(now)
        ? with(suspension.withTimes(pauseEnd, nextUntriedProbe(), pauseEnd))
        : with(suspension.withTimes(now, null, pauseEnd));
  }

  /** Lets any email probe a rejected account at once. */
  SendingStateMachine retryAccount() {
    return suspension == null || suspension.refusal() == null
        ? this
        : with(suspension.withTimes(now, suspension.untriedProbeAt(), null));
  }

  /** Time under an operator's pause does not count toward the hold. */
  SendingStateMachine command(ManualControl control, String operator, String reason) {
    return new SendingStateMachine(
        now,
        new Manual(control, now, operator, reason),
        outage != null && isPaused() ? new Outage(now, outage.lastFailure()) : outage,
        suspension == null
            ? null
            : suspension.withTimes(suspension.nextProbeAt(), suspension.untriedProbeAt(), null),
        throttledUntil);
  }

  private boolean suspends(Call call, Failure failure) {
    return failure.affectsAll()
        && switch (failure.kind()) {
          case ACCOUNT, QUOTA -> true;
          // A call that was already in flight must not replace the reason for a suspension.
          case UNAVAILABLE, UNKNOWN -> call.probe() || reason() == null;
          default -> false;
        };
  }

  /** A rejected email proves that the provider is up, but nothing about the account or quota. */
  private boolean endsOutage(Failure failure) {
    return reason() == SuspensionReason.OUTAGE
        && failure.report().status() != null
        && failure.cause() == Cause.REJECTED;
  }

  private SendingStateMachine suspended(Failure failure, Instant until) {
    boolean account = failure.kind() == FailureKind.ACCOUNT;
    boolean quota = failure.kind() == FailureKind.QUOTA;
    var next =
        new Suspension(
            until,
            failure.isInDoubt() ? nextUntriedProbe() : null,
            account || quota ? until : null,
            account ? failure.detail() : null,
            quota,
            failuresInDoubt() + (failure.isInDoubt() ? 1 : 0));
    return new SendingStateMachine(now, manual, outageWith(failure), next, throttledUntil);
  }

  /** Never shortens an earlier pause. */
  private SendingStateMachine throttled(Failure failure, Instant until) {
    return new SendingStateMachine(
        now,
        manual,
        outageWith(failure),
        suspension == null
            ? null
            : suspension.withTimes(suspension.nextProbeAt(), null, suspension.accountPauseEnd()),
        latest(until, ifRunning(throttledUntil)));
  }

  private SendingStateMachine resumed() {
    return outage == null || isRunning(throttledUntil)
        ? this
        : new SendingStateMachine(now, manual, null, null, throttledUntil);
  }

  private SendingStateMachine with(Suspension next) {
    return new SendingStateMachine(now, manual, outage, next, throttledUntil);
  }

  /** A pause that ended long ago does not count toward the hold. */
  private Outage outageWith(Failure failure) {
    boolean longAgo =
        suspension == null
            && throttledUntil != null
            && throttledUntil.isBefore(now.minusSeconds(60));
    return new Outage(outage == null || longAgo ? now : outage.since(), failure.detail());
  }

  private Instant nextUntriedProbe() {
    int seconds = failuresInDoubt() < MANY_FAILURES_IN_DOUBT ? 0 : 1;
    return latest(now.plusSeconds(seconds), ifRunning(throttledUntil));
  }

  SendingStatus status() {
    Instant outageSince = outage == null ? null : outage.since();
    Instant quotaEnd = suspension != null && suspension.quota() ? suspension.nextProbeAt() : null;
    return new SendingStatus(
        mode(),
        reason(),
        isPaused() ? manual.since() : reason() == null ? null : outageSince,
        refusal(),
        quotaEnd != null,
        outage == null ? null : outage.lastFailure(),
        outageSince == null ? null : Duration.between(outageSince, now),
        manual.control(),
        manual.by(),
        manual.reason(),
        Duration.between(now, latest(ifRunning(throttledUntil), ifRunning(quotaEnd))));
  }

  /**
   * The view {@code provider_permission} applies this to claims, with one intended difference: it
   * permits every claim while sending is forced. An account's pause then only limits the rate of
   * failing calls, so it is enough that each instance stops claiming when it next reads the state.
   */
  private SendingMode mode() {
    if (manual.control() == ManualControl.FORCED) {
      boolean backsOff = suspension != null && isRunning(suspension.accountPauseEnd());
      return backsOff ? SendingMode.SUSPENDED : SendingMode.ACTIVE;
    }
    if (isPaused() || isRunning(throttledUntil)) {
      return SendingMode.SUSPENDED;
    }
    if (suspension == null) {
      return SendingMode.ACTIVE;
    }
    return isRunning(suspension.nextProbeAt()) ? SendingMode.SUSPENDED : SendingMode.PROBING;
  }

  private @Nullable SuspensionReason reason() {
    if (mode() == SendingMode.ACTIVE) {
      return null;
    }
    if (isPaused()) {
      return SuspensionReason.MANUAL;
    }
    if (refusal() != null) {
      return SuspensionReason.REFUSED;
    }
    boolean limited = isRunning(throttledUntil) || (suspension != null && suspension.quota());
    return limited ? SuspensionReason.THROTTLED : SuspensionReason.OUTAGE;
  }

  private boolean isPaused() {
    return manual.control() == ManualControl.PAUSED;
  }

  private @Nullable String refusal() {
    return suspension == null ? null : suspension.refusal();
  }

  private int failuresInDoubt() {
    return suspension == null ? 0 : suspension.failuresInDoubt();
  }

  private boolean isRunning(@Nullable Instant end) {
    return end != null && !end.isBefore(now) && !end.isAfter(now.plus(MAX_TIME_AHEAD));
  }

  private Instant ifRunning(@Nullable Instant end) {
    return end != null && isRunning(end) ? end : now;
  }

  private static Instant latest(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
