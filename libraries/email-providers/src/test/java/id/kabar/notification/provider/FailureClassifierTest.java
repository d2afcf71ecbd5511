package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class FailureClassifierTest {

  @ParameterizedTest
  @CsvFileSource(resources = "/provider-replies.csv", delimiter = '|')
  void classifies(FailureKind expected, String source, Stage stage, Integer status, String text) {
    FailureReport report;
    if (status == null) {
      report = FailureReport.noResponse(stage, text);
    } else if (stage == Stage.HTTP_REQUEST) {
      report = FailureReport.http(status, null, Objects.toString(text, ""));
    } else {
      report = FailureReport.smtp(stage, status, status + " " + text);
    }
    assertThat(FailureClassifier.classify(report)).as("%s: %s", source, report).isEqualTo(expected);
  }

  @Test
  void hintOverridesTheRules() {
    FailureReport report = FailureReport.http(422, "405", "").withHint(FailureKind.ACCOUNT);
    assertThat(FailureClassifier.classify(report)).isEqualTo(FailureKind.ACCOUNT);
  }

  @Test
  void retryAfterDoesNotMakeAnUnknownOutcomeKnown() {
    Duration pause = Duration.ofSeconds(5);
    assertThat(FailureClassifier.classify(FailureReport.http(503, null, "").withRetryAfter(pause)))
        .isEqualTo(FailureKind.RATE_LIMIT);
    assertThat(FailureClassifier.classify(FailureReport.http(502, null, "").withRetryAfter(pause)))
        .isEqualTo(FailureKind.UNKNOWN);
  }
}
