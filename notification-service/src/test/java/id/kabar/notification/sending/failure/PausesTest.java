package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.GivenFailures.failure;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausesTest {

  @Test
  void pausesForAQuotaWithJitterAndCapsRetryAfter() {
    var config =
        CircuitBreakerConfig.custom().waitDurationInOpenState(Duration.ofSeconds(10)).build();
    Pauses pauses = new Pauses(CircuitBreaker.of("email", config), new Random(1));
    FailureReport report = FailureReport.http(429, null, "");
    var quota = failure(report, FailureKind.QUOTA, Scope.ALL_EMAILS);

    assertThat(
            Stream.generate(() -> pauses.after(quota, Duration.ofMinutes(1)).toMillis()).limit(5))
        .doesNotHaveDuplicates()
        .allMatch(millis -> millis >= 22_500 && millis <= 37_500);
    var untilTomorrow =
        failure(report.withRetryAfter(Duration.ofDays(1)), FailureKind.QUOTA, Scope.ALL_EMAILS);
    assertThat(pauses.after(untilTomorrow, null)).hasMinutes(5);
  }

  @ParameterizedTest
  @CsvSource({"PT5S, PT10S", "PT4M, PT1M", "PT1H, PT2M"})
  void probesLessOftenWhileTheirOutcomesAreUnknown(Duration failingFor, Duration pause) {
    var config =
        CircuitBreakerConfig.custom().waitDurationInOpenState(Duration.ofSeconds(10)).build();
    var failure = failure(FailureReport.http(502, null, ""), FailureKind.UNKNOWN, Scope.ALL_EMAILS);
    assertThat(
            new Pauses(CircuitBreaker.of("email", config), new Random(1))
                .after(failure, failingFor))
        .isEqualTo(pause);
  }

  @ParameterizedTest
  @CsvSource({"535, , PT1M", "535, PT1S, PT1M", "535, PT1M, PT5M", "454, PT1M, PT10S"})
  void triesARejectedPasswordRarely(int code, Duration failingFor, Duration pause) {
    var config =
        CircuitBreakerConfig.custom().waitDurationInOpenState(Duration.ofSeconds(10)).build();
    var failure =
        failure(FailureReport.smtp(Stage.LOGIN, code, ""), FailureKind.ACCOUNT, Scope.ALL_EMAILS);

    assertThat(
            new Pauses(CircuitBreaker.of("email", config), new Random(1))
                .after(failure, failingFor))
        .isEqualTo(pause);
  }
}
