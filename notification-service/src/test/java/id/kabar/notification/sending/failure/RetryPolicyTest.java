package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.GivenEmails.claimed;
import static id.kabar.notification.sending.GivenEmails.unknown;
import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static id.kabar.notification.sending.failure.GivenFailures.failure;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.GivenEmails;
import id.kabar.notification.sending.failure.RetryPolicy.Sending;
import id.kabar.notification.status.Situation;
import id.kabar.notification.store.Cause;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RetryPolicyTest {

  private static final SelectedProvider SMTP = GivenEmails.provider("smtp", (_, _) -> "id");
  private static final SelectedProvider HTTP = GivenEmails.provider("http", (_, _) -> "id");
  private static final Duration REPEAT = Duration.ofMinutes(30);

  private RetryPolicy policy = GivenPolicies.retries();

  @Test
  void deadLettersAnUnknownOutcomeWithoutIdempotencyKeys() {
    assertThat(unknownOutcome(after(FailureKind.UNKNOWN, claimed(0, null), SMTP)))
        .endsWith("it may have been accepted");
  }

  @Test
  void retriesADeferredEmailMinutesLater() {
    assertThat(((Retry) after(FailureKind.DEFERRED, claimed(0, null), SMTP)).delay()).hasMinutes(1);
    assertThat(((Retry) after(FailureKind.DEFERRED, claimed(3, null), SMTP)).delay()).hasMinutes(8);
    assertThat(after(FailureKind.DEFERRED, claimed(4, null), SMTP)).isInstanceOf(Failed.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACCOUNT", "QUOTA", "RATE_LIMIT", "BUSY", "UNAVAILABLE"})
  void spendsNoAttemptOnFailuresThatAffectAllEmails(FailureKind kind) {
    assertThat(after(kind, claimed(4, null), SMTP))
        .isInstanceOfSatisfying(Retry.class, retry -> assertThat(retry.failures()).isEqualTo(4));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # kind,      active, forced, attempts spent, whether it pauses
          UNAVAILABLE, true,   false,  1, true
          UNAVAILABLE, true,   true,   1, true
          UNAVAILABLE, false,  false,  0, false
          UNAVAILABLE, false,  true,   0, false
          RATE_LIMIT,  true,   false,  0, true
          RATE_LIMIT,  true,   true,   1, true
          RATE_LIMIT,  false,  false,  0, false
          RATE_LIMIT,  false,  true,   1, false
          """)
  void costOfARetryDependsOnTheStateOfSending(
      FailureKind kind, boolean active, boolean forced, int spent, boolean pauses) {
    var failure = failure(FailureReport.http(503, null, ""), kind, Scope.ALL_EMAILS);

    var retry =
        (Retry) policy.afterFailure(claimed(0, null), SMTP, failure, Sending.of(active, forced));

    assertThat(retry.failures()).isEqualTo(spent);
    assertThat(retry.delay().isPositive()).isEqualTo(pauses);
  }

  @ParameterizedTest
  @EnumSource(names = {"QUOTA", "RATE_LIMIT"})
  void deadLettersAnEmailThatKeepsGettingALimitAlone(FailureKind kind) {
    var failure = failure(FailureReport.http(429, null, ""), kind, Scope.SPENDS_ATTEMPTS);
    assertThat(policy.afterFailure(claimed(0, null), SMTP, failure, Sending.ACTIVE))
        .isInstanceOfSatisfying(Retry.class, retry -> assertThat(retry.failures()).isOne());
    assertThat(policy.afterFailure(claimed(4, null), SMTP, failure, Sending.ACTIVE))
        .isInstanceOf(Failed.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          brand | RECIPIENT   | 450 | 4.1.8 <a@tee.example>: Sender address rejected: Domain not found
          brand | SENDER      | 451 | 4.1.7 Unverified address: address verification in progress
          brand | END_OF_DATA | 451 | Sender verify deferred
          copy  | RECIPIENT   | 454 | 4.7.1 <owner@toko.example>: Relay access denied
          copy  | RECIPIENT   | 450 | 4.7.25 Client host rejected: cannot find your hostname
          """)
  void temporaryRejectionOfOneSenderOrRecipientNeedsNoOperator(
      String email, Stage stage, int code, String text) {
    Failure failure = judged(email, FailureReport.smtp(stage, code, text));

    assertThat(
            ((Retry) policy.afterFailure(claimed(0, null), SMTP, failure, Sending.ACTIVE)).delay())
        .hasMinutes(1);
    assertThat(
            ((Failed) policy.afterFailure(claimed(4, null), SMTP, failure, Sending.ACTIVE))
                .attempt()
                .cause())
        .as("the cause that is replayed automatically")
        .isEqualTo(Cause.PROVIDER_UNAVAILABLE);
  }

  @Test
  void permanentRejectionOfABrandsSenderNeedsAnOperator() {
    for (FailureReport report :
        List.of(
            FailureReport.smtp(Stage.RECIPIENT, 553, "5.1.8 Sender address rejected"),
            FailureReport.http(403, null, "The from address is not verified"))) {
      Result last =
          policy.afterFailure(claimed(4, null), SMTP, judged("brand", report), Sending.ACTIVE);

      assertThat(((Failed) last).attempt().cause()).isEqualTo(Cause.CREDENTIALS_REFUSED);
    }
  }

  @ParameterizedTest
  @CsvSource({"PT-5H, 1, 1", "PT0S, 1, 1", "PT40M, 15, 20", "PT2H, 45, 60", "PT25H59M, 45, 60"})
  void pausesAfterASharedRefusalGrowAndSpendNoAttempt(Duration sharedFor, int min, int max) {
    Retry retry = (Retry) afterShared(sharedFor, false);

    assertThat(retry.delay()).isBetween(Duration.ofMinutes(min), Duration.ofMinutes(max));
    assertThat(retry.failures()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({
    "Limit reached,       PT59M,  1,  1",
    "Limit reached,       PT2H,  45, 60",
    "mailbox unavailable, PT40M, 15, 20",
    "Spam limit reached,  PT40M, 15, 20"
  })
  void secretIsRetriedEveryMinuteInTheFirstHourOfALikelyLimit(
      String reply, Duration sharedFor, int min, int max) {
    var failure =
        new Failure(
            diagnosis(FailureReport.smtp(Stage.END_OF_DATA, 550, reply)),
            FailureKind.REJECTED,
            Scope.BY_FAILURE_KIND,
            new RefusalMark.Repeated(sharedFor));

    Retry secret = (Retry) policy.afterFailure(GivenEmails.secret(), SMTP, failure, Sending.ACTIVE);
    Retry other = (Retry) policy.afterFailure(claimed(0, null), SMTP, failure, Sending.ACTIVE);

    assertThat(secret.delay()).isBetween(Duration.ofMinutes(min), Duration.ofMinutes(max));
    assertThat(other.delay()).isGreaterThanOrEqualTo(Duration.ofMinutes(15));
  }

  @Test
  void sharedRefusalEndsAfter26HoursAndBlamesNobody() {
    var last = ((Failed) afterShared(Duration.ofHours(26), false)).attempt();

    assertThat(Situation.ofFailure(last.cause(), last.detail())).isEqualTo(Situation.UNDELIVERED);
    assertThat(afterShared(Duration.ofHours(26), true))
        .as("during a suspension")
        .isInstanceOf(Retry.class);
  }

  private Result afterShared(Duration sharedFor, boolean suspended) {
    var report = FailureReport.smtp(Stage.RECIPIENT, 450, "4.1.2 Domain not found");
    FailureKind kind = suspended ? FailureKind.ACCOUNT : FailureKind.DEFERRED;
    return policy.afterFailure(
        claimed(4, null),
        SMTP,
        new Failure(
            diagnosis(report),
            kind,
            suspended ? Scope.ALL_EMAILS : Scope.BY_FAILURE_KIND,
            new RefusalMark.Repeated(sharedFor)),
        suspended ? Sending.SUSPENDED : Sending.ACTIVE);
  }

  private static Failure judged(String email, FailureReport report) {
    Call call = Call.start(UUID.randomUUID(), "a@example.com", false, email.equals("copy"));
    return new FailureDetector(CircuitBreaker.ofDefaults("email"))
        .onFailure(call, Diagnosis.of(report, email.equals("brand")), RefusalMark.NONE, false);
  }

  @Test
  void limitsRepeatsOfAnUnknownOutcomeEvenDuringAnOutage() {
    assertThat(
            after(FailureKind.UNKNOWN, claimed(0, unknown(HTTP.identity(), 6, REPEAT, true)), HTTP))
        .isInstanceOf(Retry.class);
    unknownOutcome(
        after(FailureKind.UNKNOWN, claimed(0, unknown(HTTP.identity(), 7, REPEAT, true)), HTTP));
  }

  @Test
  void retryAfterOfOneEmailDelaysThatEmail() {
    FailureReport report = FailureReport.http(429, null, "").withRetryAfter(Duration.ofDays(1));
    var failure = failure(report, FailureKind.RATE_LIMIT, Scope.BY_FAILURE_KIND);
    assertThat(
            ((Retry) policy.afterFailure(claimed(0, null), HTTP, failure, Sending.ACTIVE)).delay())
        .hasMinutes(5);
  }

  @Test
  void repeatsOnceAfterTheConfiguredTime() {
    policy = GivenPolicies.retries("retry-unknown-after", REPEAT.toString());
    assertThat(((Retry) after(FailureKind.UNKNOWN, claimed(0, null), SMTP)).delay())
        .isEqualTo(REPEAT);
    unknownOutcome(after(FailureKind.UNKNOWN, claimed(0, unknown("smtp", 1, REPEAT, false)), SMTP));
  }

  /** Asserts a dead letter OUTCOME_UNKNOWN and returns its detail. */
  private static String unknownOutcome(Result result) {
    assertThat(result).isInstanceOf(Failed.class);
    FailedAttempt attempt = ((Failed) result).attempt();
    assertThat(attempt.cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    return attempt.detail();
  }

  private Result after(FailureKind kind, ClaimedEmail email, SelectedProvider provider) {
    var failure =
        failure(FailureReport.noResponse(Stage.END_OF_DATA, "failed"), kind, Scope.ALL_EMAILS);
    return policy.afterFailure(email, provider, failure, Sending.SUSPENDED);
  }
}
