package id.kabar.notification.sending.state;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static id.kabar.notification.sending.state.GivenSteps.ACTIVE;
import static id.kabar.notification.sending.state.GivenSteps.BAD_EMAIL;
import static id.kabar.notification.sending.state.GivenSteps.ORDINARY;
import static id.kabar.notification.sending.state.GivenSteps.START;
import static id.kabar.notification.sending.state.GivenSteps.later;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.GivenEmails;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Signature;
import id.kabar.notification.settings.GivenSettings;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.transaction.CannotCreateTransactionException;

class SendingStateTest {

  private final ProviderTable table = mock();
  private final FailedCalls failedCalls = mock();
  private SendingStateMachine stored = ACTIVE;

  @BeforeEach
  void tableHoldsOneState() {
    when(table.read()).thenAnswer(_ -> stored);
    doAnswer(call -> stored = call.<UnaryOperator<SendingStateMachine>>getArgument(0).apply(stored))
        .when(table)
        .update(any());
  }

  @Test
  void successAndRejectionOfOneEmailTakeNoLock() {
    var sending =
        new SendingState(
            table, failedCalls, CircuitBreakerRegistry.ofDefaults(), GivenSettings.notification());

    sending.onSuccess(ORDINARY);
    sending.onFailure(ORDINARY, BAD_EMAIL.diagnosis(), RefusalMark.NONE);

    verify(table, never()).update(any());
  }

  @Test
  void resultOfAProbeSurvivesAnUnavailableDatabase() {
    SendingState sending = suspended("60s", SuspensionReason.OUTAGE, false);
    doThrow(new CannotCreateTransactionException("no connection")).when(table).update(any());

    assertThatNoException().isThrownBy(() -> sending.onSuccess(probe()));
  }

  @Test
  void rampsUpByOneCallPerAcceptedEmailAfterAnOutage() {
    SendingState sending = suspended("60s", SuspensionReason.OUTAGE, false);
    Route route = new Route(GivenEmails.provider("http", (_, _) -> "id"), sending, 4);
    assertThat(route.claimLimit(0)).isZero();
    stored = ACTIVE;
    sending.refresh();

    List<Integer> limits = new ArrayList<>();
    for (int email = 0; email < 6; email++) {
      limits.add(route.limit());
      sending.onSuccess(Call.start(UUID.randomUUID(), "a@example.com", false, false));
    }

    assertThat(limits).containsExactly(1, 2, 3, 4, 4, 4);
  }

  @ParameterizedTest
  @CsvSource({
    "60s,     OUTAGE,    false, true,  true",
    "forever, OUTAGE,    false, false, true",
    "60s,     THROTTLED, false, true,  true",
    "forever, THROTTLED, false, false, false",
    "60s,     THROTTLED, true,  false, true",
    "60s,     REFUSED,   false, false, false",
    "60s,     MANUAL,    false, false, false"
  })
  void decidesOnHoldAndFallbackAfterAYear(
      String hold, SuspensionReason reason, boolean quota, boolean expired, boolean fallback) {
    SendingState sending = suspended(hold, reason, quota);
    assertThat(sending.isHoldExpired()).isEqualTo(expired);
    assertThat(sending.needsFallback()).isEqualTo(fallback);
  }

  @Test
  void retryAfterOfAnEmailThatFailsWhileOthersSucceedPausesAllEmailsOnce() {
    var sending =
        new SendingState(
            table, failedCalls, CircuitBreakerRegistry.ofDefaults(), GivenSettings.notification());
    FailureReport report = FailureReport.http(503, null, "").withRetryAfter(Duration.ofMinutes(5));
    UUID failing = UUID.randomUUID();

    for (int attempt = 0; attempt < 3; attempt++) {
      sending.onFailure(
          Call.start(failing, "a@example.com", false, false), diagnosis(report), RefusalMark.NONE);
      stored = later(stored, Duration.ofMinutes(6));
      sending.onSuccess(Call.start(UUID.randomUUID(), "b@example.com", false, false));
    }

    assertThat(stored.throttledUntil()).isEqualTo(START.plus(Duration.ofMinutes(5)));
  }

  @Test
  void acceptedCopyForTheShopDoesNotEndARejectionOfTheAccount() {
    SendingState sending = suspended("60s", SuspensionReason.REFUSED, false);

    sending.onSuccess(Call.start(UUID.randomUUID(), "shop@example.com", true, true));

    assertThat(stored.suspension().nextProbeAt()).as("the next probe").isEqualTo(START);
    assertThat(sending.status().reason()).isEqualTo(SuspensionReason.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({"OUTAGE, Sending suspended by the circuit breaker:", "THROTTLED, Sending suspended:"})
  @ExtendWith(OutputCaptureExtension.class)
  void warningNamesTheBreakerOnlyForAnOutage(
      SuspensionReason reason, String warning, CapturedOutput output) {
    suspended("60s", reason, false).refresh();

    assertThat(output).containsOnlyOnce(warning);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void warningNamesTheBreakerOfTheFallbackProvider(CapturedOutput output) {
    var breaker = CircuitBreakerRegistry.ofDefaults().circuitBreaker("fallback");
    breaker.transitionToOpenState();

    new FallbackState(breaker, Clock.systemUTC())
        .onFailure(
            Call.start(UUID.randomUUID(), "a@example.com", false, false),
            diagnosis(FailureReport.http(503, null, "")),
            RefusalMark.NONE);

    assertThat(output).contains("suspended by its circuit breaker");
  }

  @ParameterizedTest
  @CsvSource({
    "END_OF_DATA, Rejected as spam,                PT5S, PT1M",
    "END_OF_DATA, Rejected as spam,                PT2M, PT2M",
    "END_OF_DATA, Rejected as spam,                PT8H, PT5M",
    "END_OF_DATA, Spam from a host on a blocklist, PT8H, PT5M",
    "END_OF_DATA, Enough for now,                  PT8H, PT1M",
    "CONNECT,     No spam here,                    PT8H, PT1M"
  })
  void probesRarelyWithRejectedContent(
      Stage stage, String text, Duration failingFor, Duration pause) {
    FailureReport report = FailureReport.smtp(stage, 554, text);
    SendingState sending =
        suspended("60s", SuspensionReason.REFUSED, false, report.masked(), failingFor);

    sending.onFailure(probe(), diagnosis(report), new RefusalMark.Repeated(failingFor));

    assertThat(stored.suspension().nextProbeAt()).isEqualTo(START.plus(pause));
  }

  @Test
  void rejectedNewEmailDoesNotPostponeTheTimedProbeByMinutes() {
    FailureReport spam = FailureReport.smtp(Stage.END_OF_DATA, 554, "Rejected as spam");

    suspended("60s", SuspensionReason.REFUSED, false, spam.masked(), Duration.ofHours(8))
        .onFailure(probe(), diagnosis(spam), new RefusalMark.First());

    assertThat(stored.suspension().nextProbeAt()).isEqualTo(START.plusSeconds(60));
  }

  @ParameterizedTest
  @CsvSource({"Your parcels, true", "Another reply, false"})
  void privateProbeContinuesASuspensionWithTheSameUnmaskedReply(String text, boolean continues) {
    FailureReport limit = FailureReport.smtp(Stage.END_OF_DATA, 550, "Your parcels");
    String refusal = limit.withText("*** parcels").masked();
    when(failedCalls.signaturesOf(refusal))
        .thenReturn(List.of(Signature.of(limit.masked()).hash()));
    Duration age = Duration.ofMinutes(1);

    var failure =
        suspended("60s", SuspensionReason.REFUSED, false, refusal, age)
            .onFailure(
                probe(),
                diagnosis(limit.withText(text)).storedAs("*** ***"),
                new RefusalMark.Repeated(age));

    assertThat(failure.affectsAll()).isEqualTo(continues);
  }

  @Test
  void rejectedProbeKeepsWaitingIfTheDatabaseFails() {
    when(failedCalls.signaturesOf(any())).thenThrow(new QueryTimeoutException("timed out"));

    var failure =
        suspended("60s", SuspensionReason.REFUSED, false)
            .onFailure(probe(), diagnosis(FailureReport.http(422, null, "No")), RefusalMark.NONE);

    assertThat(failure.affectsAll()).isTrue();
  }

  private static Call probe() {
    return Call.start(UUID.randomUUID(), "a@example.com", true, false);
  }

  private SendingState suspended(String hold, SuspensionReason reason, boolean quota) {
    String refusal = reason == SuspensionReason.REFUSED ? "HTTP 403" : null;
    return suspended(hold, reason, quota, refusal, Duration.ofDays(365));
  }

  private SendingState suspended(
      String hold, SuspensionReason reason, boolean quota, String refusal, Duration failingFor) {
    Instant end = START.plusSeconds(15);
    ManualControl control =
        reason == SuspensionReason.MANUAL ? ManualControl.PAUSED : ManualControl.AUTOMATIC;
    boolean rateLimit = reason == SuspensionReason.THROTTLED && !quota;
    stored =
        new SendingStateMachine(
            START,
            new SendingStateMachine.Manual(control, START, null, null),
            new SendingStateMachine.Outage(START.minus(failingFor), null),
            rateLimit
                ? null
                : new SendingStateMachine.Suspension(end, null, null, refusal, quota, 0),
            rateLimit ? end : null);
    var sending =
        new SendingState(
            table,
            failedCalls,
            CircuitBreakerRegistry.ofDefaults(),
            GivenSettings.notification("outage.dead-letter-after", hold));
    sending.refresh();
    return sending;
  }
}
