package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureReportTest {

  @Test
  void joinsTheLinesOfAnSmtpReply() {
    var report = FailureReport.smtp(Stage.LOGIN, 454, "454-4.7.0 Too many\r\n454 4.7.0 logins\r\n");
    assertThat(report.describe()).isEqualTo("SMTP 454 4.7.0 Too many logins (stage: login)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"saša@bücher.example", "o'neil+a@x.example", "\"a b\"@x.example", "a%40x.example"})
  void masksAddresses(String address) {
    var report = FailureReport.http(422, null, "<" + address + ">: unknown");
    assertThat(new EmailNotSent(report)).hasMessage("HTTP 422: <***@***>: unknown");
    assertThat(report.describe()).contains(address);
  }

  @Test
  void boundsTheTextAndRemovesWhatPostgresCannotStore() {
    var report = FailureReport.http(500, null, "a\0b " + "budi@example.com ".repeat(1_000));
    assertThat(report.text()).startsWith("a b ").hasSizeLessThanOrEqualTo(2_000);
    assertThat(report.masked()).doesNotContain("budi");
  }
}
