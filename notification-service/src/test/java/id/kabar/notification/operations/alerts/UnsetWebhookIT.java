package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class UnsetWebhookIT extends RunningService {

  @Autowired AlertCheck check;

  @Test
  void isReportedWithoutAWarning() {
    assertThat(check.run())
        .singleElement()
        .returns(Severity.OK, Finding::severity)
        .extracting(Finding::message)
        .asString()
        .contains("notification.alerts.webhook-url");
  }

  @Test
  void failsTheTestMessageWithTheSettingsName() {
    var response = post("/alerts/test", "{}");

    assertThat(response.status()).isEqualTo(409);
    assertThat(response.text()).contains("notification.alerts.webhook-url");
  }
}
