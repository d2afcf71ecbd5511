package id.kabar.notification.sending;

import static id.kabar.notification.sending.failure.GivenFailures.diagnosis;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.content.compose.GivenMessage;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.sending.failure.Diagnosis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFailuresTest {

  private static final Email EMAIL =
      new Email(
          "shop@example.com",
          "ani@example.com",
          "Your code is 482 913",
          "Open https://shop.example/reset?key=QwErTyUi. Is your mailbox full, or is this spam?",
          "");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "5.7.1 spam URL https://shop.example/reset?key=QwErTyUi",
        "5.7.1 listed: reset%3Fkey%3DQwErTyUi",
        "5.7.1 listed: key=qwerty...",
        "mailbox of ani@example.com is full; subject: Your code is 482 913"
      })
  void replyLosesWhatItQuotesAndKeepsItsMeaning(String reply) {
    FailureReport report = FailureReport.smtp(Stage.END_OF_DATA, 554, reply);

    Diagnosis masked = SecretFailures.withoutContent(diagnosis(report), EMAIL);
    FailureReport stored = masked.report();

    assertThat(stored.describe())
        .startsWith("SMTP 554")
        .doesNotContainIgnoringCase("qwerty", "482", "913", "ani@");
    assertThat(masked.kind()).isEqualTo(FailureClassifier.classify(report));
    assertThat(BounceReason.of(stored.masked())).isEqualTo(BounceReason.of(report.masked()));
  }

  @Test
  void masksTheDecodedWordsOfAMimeMessage() {
    var email = GivenMessage.email("Content-Transfer-Encoding: base64\n\nc2VzYW1l", true);

    assertThat(
            SecretFailures.withoutContent(
                    diagnosis(FailureReport.http(422, null, "listed: sesame")), email)
                .report()
                .text())
        .endsWith("listed: ***");
  }
}
