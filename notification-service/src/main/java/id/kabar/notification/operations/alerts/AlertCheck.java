package id.kabar.notification.operations.alerts;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.List;
import org.springframework.stereotype.Component;

/** Shows whether the webhook works, in {@code kabar doctor}. */
@Component
class AlertCheck implements Diagnostic {

  static final String FIX =
      "Check "
          + ChatWebhook.SETTING
          + " and that the webhook still exists; a Discord URL must end with /slack.";

  private final ChatWebhook webhook;
  private final Incidents incidents;

  AlertCheck(ChatWebhook webhook, Incidents incidents) {
    this.webhook = webhook;
    this.incidents = incidents;
  }

  @Override
  public String name() {
    return "alerts";
  }

  @Override
  public List<Finding> run() {
    if (!webhook.isConfigured()) { // not a warning: the shop may use Prometheus instead
      return List.of(
          Finding.ok(
              "No webhook is set, so Kabar posts no alerts. Unless you use Prometheus, set "
                  + ChatWebhook.SETTING
                  + "."));
    }
    return List.of(
        incidents
            .failure()
            .map(
                failure ->
                    Finding.error(
                        "A message could not be posted: " + failure + ".",
                        FIX + " Then run `kabar notifications test-alert`."))
            .orElse(
                Finding.ok(
                    "A webhook is set. `kabar notifications test-alert` posts a test message.")));
  }
}
