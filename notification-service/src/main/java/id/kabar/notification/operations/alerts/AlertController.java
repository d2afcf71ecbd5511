package id.kabar.notification.operations.alerts;

import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets an operator try the webhook without causing an incident. */
@RestController
class AlertController {

  record TestAlert(boolean posted) {}

  private final ChatWebhook webhook;
  private final Messages messages;

  AlertController(ChatWebhook webhook, Messages messages) {
    this.webhook = webhook;
    this.messages = messages;
  }

  @Operation(summary = "Post a test message to the alert webhook")
  @PostMapping("/alerts/test")
  TestAlert postTestAlert() {
    if (!webhook.isConfigured()) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "alert-webhook-not-set",
          "No webhook is set. Set "
              + ChatWebhook.SETTING
              + " and restart notification-service; with Compose, run `docker compose up -d --wait`.");
    }
    try {
      webhook.post(messages.test());
      return new TestAlert(true);
    } catch (PostFailed e) {
      throw Problems.of(
          HttpStatus.BAD_GATEWAY,
          "alert-webhook-failed",
          "The message could not be posted: " + e.getMessage() + ". " + AlertCheck.FIX);
    }
  }
}
