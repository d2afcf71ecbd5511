package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.GivenEmails.claimed;
import static id.kabar.notification.sending.GivenEmails.unknown;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.UnknownAttempts;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.sending.GivenEmails;
import id.kabar.notification.sending.failure.RepeatPolicy.Repeat;
import id.kabar.notification.store.Cause;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The provider {@code http} supports idempotency keys, and {@code smtp} does not. */
class RepeatPolicyTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                   | now  | earlier      | count | minutes | key   | setting | decision
          valid key                | http | http@default | 1     | 30      | true  |         | SEND
          valid key, version 0.1.0 | http |              | 1     | 1380    | true  |         | SEND
          valid key, record lost   | http | http@default | 0     | 30      | true  |         | SEND
          valid key, replayed      | http | http@default | 8     | 30      | true  |         | SEND
          valid key needs no delay | http | http@default | 1     | 1       | true  | 30m     | SEND
          expired key              | http | http@default | 1     | 1440    | false |         | its idempotency key has expired
          expired key, once more   | http | http@default | 1     | 1440    | false | 30m     | SEND
          crash without keys       | smtp | smtp         | 1     | 30      | false |         | does not support idempotency keys
          once more, too early     | smtp | smtp         | 1     | 29      | false | 30m     | WAIT PT1M
          once more, due           | smtp | smtp         | 1     | 30      | false | 30m     | SEND
          not twice more           | smtp | smtp         | 2     | 30      | false | 30m     | does not support idempotency keys
          not after a restore      | smtp | smtp         | 0     | 30      | false | 1s      | does not support idempotency keys
          another provider         | http | resend       | 1     | 30      | false | 1s      | (provider: resend)
          key of another provider  | http | resend@api   | 1     | 30      | true  |         | safely through http@default
          key of another server    | http | http@old     | 1     | 30      | false |         | (provider: http@old)
          keys turned on since     | http | http         | 1     | 30      | false |         | safely through http@default
          """)
  void decidesBeforeACall(
      String name,
      String provider,
      String earlier,
      int count,
      int minutesAgo,
      boolean keyValid,
      String retryUnknownAfter,
      String expected) {
    UnknownAttempts unknown = unknown(earlier, count, Duration.ofMinutes(minutesAgo), keyValid);

    assertThat(
            describe(policy(retryUnknownAfter).withhold(claimed(0, unknown), provider(provider))))
        .contains(expected);
  }

  /** Otherwise the page would say that it may have reached an address that was corrected since. */
  @ParameterizedTest
  @CsvSource({"1,", "0, smtp"})
  void withheldAttemptNamesAProviderOnlyInPlaceOfALostCall(int count, String expected) {
    UnknownAttempts unknown = unknown("smtp", count, Duration.ofMinutes(30), false);

    assertThat(policy(null).withhold(claimed(0, unknown), provider("smtp")).orElseThrow())
        .isInstanceOfSatisfying(
            Failed.class, failed -> assertThat(failed.attempt().provider()).isEqualTo(expected));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # provider | earlier unknown outcomes | setting | decision
          http       |                          |         | UNDER_KEY
          http       | 6                        |         | UNDER_KEY
          http       | 7                        |         | NEVER
          http       | 7                        | 30m     | NEVER
          smtp       |                          |         | NEVER
          smtp       |                          | 30m     | ONCE_WITHOUT_KEY
          smtp       | 0                        | 30m     | NEVER
          smtp       | 1                        | 30m     | NEVER
          """)
  void decidesAfterAnUnknownOutcome(
      String name, Integer earlier, String retryUnknownAfter, Repeat expected) {
    SelectedProvider provider = provider(name);
    UnknownAttempts unknown =
        earlier == null
            ? null
            : unknown(
                provider.identity(), earlier, Duration.ZERO, provider.supportsIdempotencyKeys());

    assertThat(policy(retryUnknownAfter).afterUnknownOutcome(claimed(0, unknown), provider))
        .isEqualTo(expected);
  }

  @Test
  void sendsAnEmailThatNoProviderMayHaveAccepted() {
    assertThat(policy(null).withhold(claimed(3, null), provider("smtp"))).isEmpty();
  }

  @Test
  void namesAPeriodIfTheLedgerHasNoRecordOfTheAttempt() {
    UnknownAttempts lost = unknown("http@default", 0, Duration.ofDays(2), false);

    assertThat(describe(policy(null).withhold(claimed(0, lost), provider("http"))))
        .contains("restart or restore", "at any time since")
        .doesNotContain("An attempt");
  }

  /** Returns "SEND", "WAIT" with the delay, or the detail of the dead letter. */
  private static String describe(Optional<Result> withheld) {
    if (withheld.isEmpty()) {
      return "SEND";
    }
    if (withheld.get() instanceof Retry retry) {
      assertThat(retry.attempt()).isNull();
      return "WAIT " + retry.delay();
    }
    Failed failed = (Failed) withheld.get();
    assertThat(failed.attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    return failed.attempt().detail();
  }

  private static RepeatPolicy policy(String retryUnknownAfter) {
    return retryUnknownAfter == null
        ? GivenPolicies.repeats()
        : GivenPolicies.repeats("retry-unknown-after", retryUnknownAfter);
  }

  private static SelectedProvider provider(String name) {
    return GivenEmails.provider(name, (_, _) -> "id");
  }
}
