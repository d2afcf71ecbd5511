package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({
    "END_OF_DATA, 554, From address is not verified, true",
    "HTTP_REQUEST, 400, Illegal address, true",
    "END_OF_DATA, 451, Illegal address, false",
    "END_OF_DATA, 530, From/Sender name is not valid, true",
    "END_OF_DATA, 530, Authentication required, false",
    "END_OF_DATA, 530, Authentication required for this sender, false",
    "END_OF_DATA, 554, Spam, false",
    "RECIPIENT, 554, Sender address rejected, false"
  })
  void recognizesARejectedSenderInTheHeaders(
      Stage stage, int status, String text, boolean rejects) {
    var report = new FailureReport(stage, status, null, text, null, null, null);

    assertThat(diagnosis(report).rejectsSenderHeaders()).isEqualTo(rejects);
  }
}
