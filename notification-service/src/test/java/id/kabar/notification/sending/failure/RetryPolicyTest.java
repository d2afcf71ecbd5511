package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.GivenEmails.claimed;
import static id.kabar.notification.sending.GivenEmails.unknown;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.UnknownAttempts;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.GivenEmails;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetryPolicyTest {

  private static final SelectedProvider SMTP = GivenEmails.provider("smtp", (_, _) -> "id");
  private static final SelectedProvider HTTP = GivenEmails.provider("http", (_, _) -> "id");
  private static final Duration REPEAT = Duration.ofMinutes(30);

  private RetryPolicy policy = policy();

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
  @EnumSource(names = {"QUOTA", "RATE_LIMIT"})
  void deadLettersAnEmailThatKeepsGettingALimitAlone(FailureKind kind) {
    var failure = new Failure(FailureReport.http(429, null, ""), kind, false, true);
    assertThat(policy.afterFailure(claimed(0, null), SMTP, failure, true, false))
        .isInstanceOfSatisfying(Retry.class, retry -> assertThat(retry.failures()).isOne());
    assertThat(policy.afterFailure(claimed(4, null), SMTP, failure, true, false))
        .isInstanceOf(Failed.class);
  }

  @Test
  void doesNotResendAfterCrashWithoutIdempotencyKeys() {
    assertThat(unknownOutcome(withhold(unknown("smtp", 1, REPEAT), SMTP)))
        .contains("does not support idempotency keys");
  }

  @Test
  void repeatsOnlyWhileTheKeyOutlivesTheClaim() {
    assertThat(withhold(unknown(null, 1, Duration.ofHours(23)), HTTP)).isNull();
    assertThat(
            unknownOutcome(
                withhold(unknown(HTTP.identity(), 1, Duration.ofHours(24).minusSeconds(5)), HTTP)))
        .contains("expired");
  }

  @Test
  void namesAPeriodIfTheLedgerHasNoRecordOfTheAttempt() {
    assertThat(unknownOutcome(withhold(unknown(HTTP.identity(), 0, Duration.ofDays(2)), HTTP)))
        .contains("restart or restore", "at any time since")
        .doesNotContain("An attempt");
  }

  @Test
  void limitsRepeatsOfAnUnknownOutcomeEvenDuringAnOutage() {
    assertThat(after(FailureKind.UNKNOWN, claimed(0, unknown(HTTP.identity(), 6, REPEAT)), HTTP))
        .isInstanceOf(Retry.class);
    unknownOutcome(
        after(FailureKind.UNKNOWN, claimed(0, unknown(HTTP.identity(), 7, REPEAT)), HTTP));
  }

  @Test
  void neverRepeatsAnUnknownOutcomeAtAnotherProvider() {
    policy = policy("retry-unknown-after", "1s");
    assertThat(unknownOutcome(withhold(unknown("resend", 1, REPEAT), HTTP)))
        .contains("resend", "safely through http");
  }

  @Test
  void neverRepeatsUnderAKeyThatTheServerHasNotSeen() {
    assertThat(withhold(unknown(HTTP.identity(), 1, REPEAT), HTTP)).isNull();
    assertThat(unknownOutcome(withhold(unknown("http@old.example", 1, REPEAT), HTTP)))
        .contains("old.example");
    // Idempotency keys were turned on after the attempt.
    unknownOutcome(withhold(unknown("http", 1, REPEAT), HTTP));
  }

  @Test
  void retryAfterOfOneEmailDelaysThatEmail() {
    FailureReport report = FailureReport.http(429, null, "").withRetryAfter(Duration.ofDays(1));
    var failure = new Failure(report, FailureKind.RATE_LIMIT, false);
    assertThat(((Retry) policy.afterFailure(claimed(0, null), HTTP, failure, true, false)).delay())
        .hasMinutes(5);
  }

  @Test
  void doesNotRepeatEmailsWhoseRecordsARestoreLost() {
    policy = policy("retry-unknown-after", "1s");
    unknownOutcome(withhold(unknown("smtp", 0, REPEAT), SMTP));
  }

  @Test
  void repeatsOnceAfterTheConfiguredTime() {
    policy = policy("retry-unknown-after", REPEAT.toString());
    assertThat(((Retry) after(FailureKind.UNKNOWN, claimed(0, null), SMTP)).delay())
        .isEqualTo(REPEAT);

    Retry early = (Retry) withhold(unknown("smtp", 1, Duration.ofMinutes(29)), SMTP);
    assertThat(early.attempt()).isNull();
    assertThat(early.delay()).hasMinutes(1);

    assertThat(withhold(unknown("smtp", 1, REPEAT), SMTP)).isNull();
    unknownOutcome(after(FailureKind.UNKNOWN, claimed(0, unknown("smtp", 1, REPEAT)), SMTP));
    unknownOutcome(withhold(unknown("smtp", 2, REPEAT), SMTP));
  }

  /** Asserts a dead letter OUTCOME_UNKNOWN and returns its detail. */
  private static String unknownOutcome(Result result) {
    assertThat(result).isInstanceOf(Failed.class);
    FailedAttempt attempt = ((Failed) result).attempt();
    assertThat(attempt.cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    return attempt.detail();
  }

  private Result after(FailureKind kind, ClaimedEmail email, SelectedProvider provider) {
    var failure = new Failure(FailureReport.noResponse(Stage.END_OF_DATA, "failed"), kind, true);
    return policy.afterFailure(email, provider, failure, false, false);
  }

  private Result withhold(UnknownAttempts unknown, SelectedProvider provider) {
    return policy.withhold(claimed(0, unknown), provider, Duration.ofSeconds(15)).orElse(null);
  }

  private static RetryPolicy policy(String... settings) {
    return new RetryPolicy(
        GivenSettings.notification(), GivenSettings.email(settings), new UnknownOutcomeSettings(8));
  }
}
