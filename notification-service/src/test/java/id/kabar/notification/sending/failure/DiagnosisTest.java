package id.kabar.notification.sending.failure;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {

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
