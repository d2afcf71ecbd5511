package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailureDetectorTest {

  private static final FailureReport ERROR = FailureReport.http(500, null, "");
  private static final RefusalMark RETRY = new RefusalMark.Repeated(Duration.ofMinutes(1));

  private final CircuitBreaker breaker =
      CircuitBreaker.of(
          "email",
          CircuitBreakerConfig.custom().slidingWindowSize(20).minimumNumberOfCalls(10).build());
  private final FailureDetector detector = new FailureDetector(breaker);

  @Test
  void emailsToOneFailingAddressDoNotOpenTheBreaker() {
    for (int call = 0; call < 100; call++) {
      assertThat(fail(call(call % 4, "kovač"), ERROR).affectsAll()).isFalse();
    }
    assertThat(breaker.getState()).isEqualTo(CircuitBreaker.State.CLOSED);
  }

  @Test
  void newEmailsToAnAddressThatFailsWhileOthersSucceedDoNotOpenTheBreaker() {
    for (int email = 0; email < 100; email++) {
      assertThat(fail(call(email, "kovač"), ERROR).affectsAll()).isFalse();
      if (email % 3 == 0) {
        succeed();
      }
    }
  }

  @Test
  void addressCountsAgainOnceItHasReceivedAnEmail() {
    fail(call(0, "kovač"), ERROR);
    succeed();
    detector.onSuccess(call(0, "kovač"));

    IntStream.range(1, 11).forEach(email -> fail(call(email, "kovač"), ERROR));

    assertThat(breaker.getState()).isEqualTo(CircuitBreaker.State.OPEN);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 403, 429, 500, 503})
  void failingCopiesForTheShopNeverSuspendSending(int status) {
    FailureReport failure = FailureReport.http(status, null, "");
    for (int email = 0; email < 30; email++) {
      Call copy = shopCopy(email);
      assertThat(fail(copy, failure).affectsAll()).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          false | SENDER       | 550 | 5.7.1 Access denied
          false | RECIPIENT    | 553 | 5.7.1 <a@tee.example>: Sender address rejected: not owned by user toko
          false | RECIPIENT    | 450 | 4.1.8 <a@tee.example>: Sender address rejected: Domain not found
          false | END_OF_DATA  | 554 | 5.2.252 SendAsDenied; a@toko.example not allowed to send as a@tee.example
          false | END_OF_DATA  | 554 | Message rejected: Email address is not verified.
          false | HTTP_REQUEST | 400 | MailFromDomainNotVerifiedException
          false | HTTP_REQUEST | 403 | The from address does not match a verified Sender Identity.
          false | HTTP_REQUEST | 403 | The theloft.example domain is not verified.
          false | HTTP_REQUEST | 403 | This API key is not authorized to send emails from tee.example
          false | HTTP_REQUEST | 422 | The 'From' address you supplied is not a Sender Signature on your account.
          false | HTTP_REQUEST | 400 | from parameter is not a valid address
          true  | SENDER       | 530 | 5.7.0 Must issue a STARTTLS command first
          true  | SENDER       | 550 | 5.4.5 Daily SMTP relay limit exceeded for user.
          true  | RECIPIENT    | 553 | 5.7.1 <a@tee.example>: Sender address rejected: not logged in
          true  | SENDER       | 550 | 5.7.1 Invalid credentials for relay
          true  | SENDER       | 554 | 5.7.1 Service unavailable; blocked using a list
          true  | LOGIN        | 535 | 5.7.8 Error: authentication failed
          true  | SENDER       | 550 | 5.7.30 Basic authentication is not supported for Client Submission.
          true  | SENDER       | 550 | 5.7.139 Basic authentication is disabled
          true  | END_OF_DATA  | 554 | Message rejected: Sending paused for this account.
          true  | HTTP_REQUEST | 401 | Unknown sender
          true  | HTTP_REQUEST | 403 | API key is invalid
          """)
  void brandsEmailSuspendsSendingUnlessItsSenderIsRejected(
      boolean suspends, Stage stage, int status, String text) {
    FailureReport report =
        stage == Stage.HTTP_REQUEST
            ? FailureReport.http(status, null, text)
            : FailureReport.smtp(stage, status, text);

    for (int email = 0; email < 5; email++) {
      Call call = call(email, "customer" + email);
      assertThat(
              detector
                  .onFailure(call, Diagnosis.of(report, true), RefusalMark.NONE, false)
                  .affectsAll())
          .isEqualTo(suspends);
    }
  }

  @Test
  void copyWaitsWithAllEmailsWhileTheAccountIsRejected() {
    FailureReport denied = FailureReport.http(403, null, "");
    Call copy = shopCopy(1);
    assertThat(detector.onFailure(copy, diagnosis(denied), RefusalMark.NONE, true).affectsAll())
        .isTrue();
  }

  @Test
  void acceptedCopyDoesNotMakeAnAccountFailureTheCustomersOwn() {
    FailureReport sandbox = FailureReport.http(403, null, "");
    fail(1, sandbox);
    detector.onSuccess(shopCopy(1));
    assertThat(fail(1, sandbox).affectsAll()).isTrue();
  }

  @Test
  void severalEmailsWithAccountFailuresOfTheirOwnDoNotSuspendSendingAgain() {
    FailureReport denied = FailureReport.smtp(Stage.RECIPIENT, 554, "5.7.1 Relay access denied");
    IntStream.range(0, 3).forEach(email -> fail(email, denied));
    succeed();
    assertThat(IntStream.range(0, 3).mapToObj(email -> fail(email, denied)))
        .noneMatch(Failure::affectsAll);
  }

  @ParameterizedTest
  @CsvSource({
    "451, Temporary local problem, ACCOUNT",
    "451, 4.7.1 Service unavailable, ACCOUNT",
    "450, 4.7.1 Policy Rejection- Quota Exceeded, QUOTA",
    "450, 4.2.0 Recipient address rejected: Greylisted, DEFERRED",
    "451, 4.7.1 Try again later, DEFERRED",
    "452, 4.2.2 Mailbox full, DEFERRED"
  })
  void sameDeferralOfSeveralRecipientsConcernsTheAccountUnlessItIsExplained(
      int code, String text, FailureKind third) {
    FailureReport deferral = FailureReport.smtp(Stage.RECIPIENT, code, text);
    assertThat(IntStream.range(0, 3).mapToObj(email -> fail(email, deferral).kind()))
        .containsExactly(FailureKind.DEFERRED, FailureKind.DEFERRED, third);
  }

  @Test
  void failuresOfSeveralRecipientsOpenTheBreaker() {
    IntStream.range(0, 9).forEach(call -> fail(call % 3, ERROR));
    assertThat(fail(0, ERROR).affectsAll()).isTrue();
  }

  @Test
  void emailsThatFailedWhileOthersSucceededAreNoEvidenceOfAnOutage() {
    for (int email = 0; email < 3; email++) {
      fail(email, ERROR);
      succeed();
    }
    IntStream.range(0, 100).forEach(call -> fail(call % 3, ERROR));
    assertThat(breaker.getState()).isEqualTo(CircuitBreaker.State.CLOSED);
  }

  @Test
  void connectionFailuresOfOneEmailOpenTheBreaker() {
    FailureReport refused = FailureReport.noResponse(Stage.CONNECT, "Connection refused");
    IntStream.range(0, 9).forEach(_ -> fail(1, refused));
    assertThat(fail(1, refused).affectsAll()).isTrue();
  }

  @Test
  void sameUnexplainedRejectionOfSeveralRecipientsConcernsTheAccount() {
    assertThat(IntStream.range(0, 4).mapToObj(this::reject))
        .containsExactly(
            FailureKind.REJECTED, FailureKind.REJECTED, FailureKind.ACCOUNT, FailureKind.ACCOUNT);

    succeed();

    assertThat(IntStream.range(0, 4).mapToObj(this::reject)).containsOnly(FailureKind.REJECTED);
  }

  @Test
  void successOrAnotherRejectionEndsTheSeries() {
    reject(1);
    reject(2);
    succeed();
    assertThat(reject(3)).isEqualTo(FailureKind.REJECTED);
    fail(4, FailureReport.smtp(Stage.RECIPIENT, 554, "5.7.1 Spam"));
    assertThat(reject(5)).isEqualTo(FailureKind.REJECTED);
  }

  @Test
  void unknownMailboxesNeverConcernTheAccount() {
    FailureReport unknown = FailureReport.smtp(Stage.RECIPIENT, 550, "5.1.1 User unknown");
    assertThat(IntStream.range(0, 30).mapToObj(email -> fail(email, unknown)))
        .noneMatch(Failure::affectsAll);
  }

  @Test
  void restartedInstanceRecognizesTheRejectionThatSuspendedSending() {
    String refusal = rejection(1).masked() + "; check email.from";
    assertThat(
            detector
                .onFailure(
                    call(2, "b"),
                    diagnosis(rejection(2)),
                    RefusalMark.NONE,
                    isSame(refusal, rejection(2)))
                .kind())
        .isEqualTo(FailureKind.ACCOUNT);
  }

  @Test
  void accountFailureOfOneEmailStopsSuspendingOnceALaterCallSucceeds() {
    FailureReport denied = FailureReport.smtp(Stage.RECIPIENT, 554, "5.7.1 Relay access denied");
    Call earlier = call(2, "b");
    assertThat(fail(1, denied).affectsAll()).isTrue();
    detector.onSuccess(earlier);
    assertThat(fail(1, denied).affectsAll()).isTrue();
    succeed();
    assertThat(fail(1, denied).affectsAll()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Daily quota exceeded", "Too many requests"})
  void limitThatOneEmailKeepsGettingWhileOthersSucceedIsItsOwn(String text) {
    FailureReport limit = FailureReport.http(429, null, text);
    assertThat(IntStream.range(0, 5).mapToObj(_ -> fail(1, limit))).allMatch(Failure::affectsAll);
    succeed();
    assertThat(IntStream.range(0, 5).mapToObj(_ -> fail(1, limit)))
        .allMatch(failure -> failure.scope() == Scope.SPENDS_ATTEMPTS);
  }

  @Test
  void rateLimitOfOneRecipientPausesAllEmailsOnce() {
    FailureReport limit = FailureReport.smtp(Stage.RECIPIENT, 450, "4.7.1 Rate limit exceeded");
    assertThat(IntStream.range(0, 3).mapToObj(_ -> fail(1, limit).affectsAll()))
        .containsExactly(true, false, false);
  }

  @Test
  void backlogUnderARateLimitIsNeverAtFault() {
    FailureReport limit = FailureReport.http(429, null, "");
    for (int pause = 0; pause < 10; pause++) {
      succeed();
      assertThat(IntStream.range(0, 2).mapToObj(email -> fail(email, limit)))
          .noneMatch(failure -> failure.scope() == Scope.SPENDS_ATTEMPTS);
      fail(2, limit);
      fail(3, limit);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Enough for now", "Sender address rejected: enough for now"})
  void retriesAfterASharedRefusalNeverSuspendSending(String text) {
    FailureReport limit = FailureReport.smtp(Stage.RECIPIENT, 550, text);

    assertThat(IntStream.range(0, 9).mapToObj(email -> retry(email, false, limit, null)))
        .noneMatch(Failure::affectsAll)
        .allMatch(failure -> failure.mark().equals(RETRY));
  }

  @Test
  void retryContinuesASuspensionOnlyAsAProbeWithTheSameReply() {
    String refusal = rejection(0).masked();

    assertThat(retry(1, true, rejection(1), refusal).affectsAll()).isTrue();
    assertThat(retry(1, false, rejection(1), refusal).affectsAll()).isFalse();
    reject(2);
    assertThat(retry(1, true, rejection(1), "a wrong password").affectsAll()).isFalse();
  }

  @Test
  void comparesPrivateMessagesBeforeTheirWordsAreMasked() {
    FailureReport limit = FailureReport.smtp(Stage.END_OF_DATA, 550, "Your quota");
    Failure last = null;

    for (String masked : List.of("*** quota", "Your ***", "*** ***")) {
      Call call = call(masked.hashCode(), masked);
      last =
          detector.onFailure(
              call, diagnosis(limit).storedAs(masked), new RefusalMark.First(), false);
      assertThat(last.toString()).contains(masked).doesNotContain("Your quota");
    }

    assertThat(last.kind()).isEqualTo(FailureKind.QUOTA);
    assertThat(last.detail()).doesNotContain("Your", "quota");
  }

  @Test
  void recoveryClosesTheBreakerAndEndsEachEmailsOutage() {
    FailureReport refused = FailureReport.noResponse(Stage.CONNECT, "Connection refused");
    fail(0, ERROR);
    IntStream.range(0, 10).forEach(_ -> fail(1, refused));
    assertThat(
            IntStream.range(0, 3).mapToObj(email -> detector.isUnavailableFor(new UUID(0, email))))
        .containsExactly(false, true, false);

    detector.onRecovery();

    assertThat(breaker.getState()).isEqualTo(CircuitBreaker.State.CLOSED);
    assertThat(detector.isUnavailableFor(new UUID(0, 1))).isFalse();
  }

  @Test
  void successReachesTheBreakerAndEndsASeriesOfErrors() {
    IntStream.range(0, 3).forEach(email -> fail(email, ERROR));
    succeed();

    IntStream.range(0, 3).forEach(_ -> fail(3, ERROR));

    assertThat(breaker.getMetrics().getNumberOfSuccessfulCalls()).isOne();
    assertThat(breaker.getMetrics().getNumberOfFailedCalls()).isEqualTo(4);
  }

  @Test
  void successEndsASeriesOfLimitsAlsoIfASlowerCallEndsAfterIt() {
    FailureReport quota = FailureReport.http(429, null, "Daily quota exceeded");
    Call slow = call(9, "slow");
    IntStream.range(0, 3).forEach(email -> fail(email, quota));
    succeed();
    detector.onSuccess(slow);

    assertThat(fail(0, quota).scope()).isEqualTo(Scope.SPENDS_ATTEMPTS);
  }

  @Test
  void instanceThatSawTheSeriesJudgesAProbeLikeAnyOther() {
    IntStream.range(0, 5).forEach(this::reject);

    assertThat(retry(0, true, rejection(0), rejection(4).masked()).affectsAll()).isTrue();
    assertThat(retry(0, true, rejection(0), "a wrong password").affectsAll()).isFalse();
  }

  @Test
  void suspensionForASharedRefusalNamesALimitBeforeTheSettings() {
    Failure failure =
        retry(1, true, rejection(1).withSettings("email.from"), rejection(0).masked());

    assertThat(failure.detail()).containsSubsequence("sending limit", "addresses", "email.from");
  }

  private Failure retry(int email, boolean probe, FailureReport report, String refusal) {
    Call call = Call.start(new UUID(0, email), email + "@example.com", probe, false);
    return detector.onFailure(call, diagnosis(report), RETRY, isSame(refusal, report));
  }

  private static boolean isSame(String refusal, FailureReport report) {
    return refusal != null && Signature.of(refusal).equals(Signature.of(report.masked()));
  }

  private FailureKind reject(int email) {
    return fail(email, rejection(email)).kind();
  }

  private static FailureReport rejection(int email) {
    return FailureReport.smtp(
        Stage.RECIPIENT, 554, "5.7.1 <c" + email + "@example.com>: Denied, id=4F" + email);
  }

  private Failure fail(int email, FailureReport report) {
    return fail(call(email, "customer" + email), report);
  }

  private Failure fail(Call call, FailureReport report) {
    return detector.onFailure(call, diagnosis(report), RefusalMark.NONE, false);
  }

  private void succeed() {
    detector.onSuccess(call(-1, "other"));
  }

  private static Call call(int email, String name) {
    return Call.start(new UUID(0, email), name + "@example.com", false, false);
  }

  private static Call shopCopy(int email) {
    return Call.start(new UUID(1, email), "accounting@example.com", false, true);
  }
}
