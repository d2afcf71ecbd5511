package id.kabar.notification.sending.state;

import static id.kabar.notification.provider.FailureKind.ACCOUNT;
import static id.kabar.notification.provider.FailureKind.QUOTA;
import static id.kabar.notification.provider.FailureKind.RATE_LIMIT;
import static id.kabar.notification.provider.FailureKind.REJECTED;
import static id.kabar.notification.provider.FailureKind.UNAVAILABLE;
import static id.kabar.notification.sending.failure.GivenFailures.failure;
import static id.kabar.notification.sending.failure.Scope.ALL_EMAILS;
import static id.kabar.notification.sending.failure.Scope.BY_FAILURE_KIND;

import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.state.SendingStateMachine.Manual;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** A state, and the calls and failures that change it. */
final class GivenSteps {

  static final Instant START = Instant.parse("2026-12-01T10:00:00Z");
  static final SendingStateMachine ACTIVE =
      new SendingStateMachine(
          START, new Manual(ManualControl.AUTOMATIC, START, null, null), null, null, null);

  static final Call ORDINARY = Call.start(UUID.randomUUID(), "a@example.com", false, false);
  static final Call PROBE = Call.start(UUID.randomUUID(), "a@example.com", true, false);
  static final Call PROBE_WITH_COPY = Call.start(UUID.randomUUID(), "shop@example.com", true, true);

  static final Failure DOWN = failure(FailureReport.http(503, null, ""), UNAVAILABLE, ALL_EMAILS);
  static final Failure DENIED = failure(FailureReport.http(403, null, ""), ACCOUNT, ALL_EMAILS);
  static final Failure SPENT = failure(FailureReport.http(429, null, "quota"), QUOTA, ALL_EMAILS);
  static final Failure TOO_FAST =
      failure(FailureReport.http(429, null, ""), RATE_LIMIT, ALL_EMAILS);
  static final Failure BAD_EMAIL =
      failure(FailureReport.http(422, null, ""), REJECTED, BY_FAILURE_KIND);

  private GivenSteps() {}

  static SendingStateMachine later(SendingStateMachine state, Duration time) {
    return new SendingStateMachine(
        state.now().plus(time),
        state.manual(),
        state.outage(),
        state.suspension(),
        state.throttledUntil());
  }
}
