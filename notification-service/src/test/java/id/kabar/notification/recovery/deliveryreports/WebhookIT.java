package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the provider reports of emails that it has accepted. */
class WebhookIT extends ServiceWithWebhooks {

  private final UUID event = UUID.randomUUID();

  @Test
  void deliveryIsPartOfTheOrdersHistoryOnce() {
    UUID order = paidOrder(event);
    awaitSent(event);

    assertThat(report("a" + event, "delivered", messageOf(event))).isEqualTo(204);
    assertThat(report("a" + event, "delivered", messageOf(event))).as("repeated").isEqualTo(204);

    assertThat(get("/orders/" + order).path("steps").toString()).containsOnlyOnce("\"DELIVERED\"");
  }

  @Test
  @Tag("slow")
  void keepsAReportThatArrivesBeforeTheSendIsRecorded() {
    UUID order = paidOrder(event);
    awaitSent(event);
    String message = messageOf(event);
    jdbc.sql("update processed_event set provider_message_id = 'later' where event_id = ?")
        .param(event)
        .update();
    report("b" + event, "delivered", message);

    jdbc.sql("update processed_event set provider_message_id = ? where event_id = ?")
        .param(message)
        .param(event)
        .update();

    eventually().until(() -> get("/orders/" + order).toString().contains("\"DELIVERED\""));
  }

  @Test
  void rejectsInvalidAndOldSignatures() {
    String body =
        "{\"type\":\"email.delivered\",\"created_at\":\"%s\",\"data\":{\"email_id\":\"m\"}}"
            .formatted(Instant.now());

    assertThat(report("e", Instant.now(), body, "b3RoZXI=")).as("forged").isEqualTo(401);
    assertThat(report("e", Instant.now().minus(Duration.ofMinutes(6)), body, "a2FiYXI="))
        .as("old")
        .isEqualTo(401);
    assertThat(report("e", Instant.now(), "{", "a2FiYXI=")).isEqualTo(400);
    assertThat(report("e", Instant.now(), body, "b2xkIHNlY3JldA=="))
        .as("older secret")
        .isEqualTo(204);
    assertThat(report("f", Instant.now(), "{\"type\":\"email.clicked\"}", "a2FiYXI="))
        .as("of no interest")
        .isEqualTo(204);
  }

  @Test
  void rejectsUnconfiguredProvidersAndOversizedRequests() {
    ServiceClient provider = ServiceClient.of(webhookPort());

    assertThat(provider.call("POST", "/webhooks/postmark", "{}").status()).isEqualTo(404);
    assertThat(provider.call("POST", "/webhooks/resend", "{}").status()).isEqualTo(401);
    assertThat(provider.call("POST", "/webhooks/resend", " ".repeat(70_000)).status())
        .isEqualTo(413);
  }

  @Test
  void publicPortServesNothingElse() {
    ServiceClient there = ServiceClient.asOperator(webhookPort(), "secret");

    for (String path : new String[] {"/", "/orders", "/actuator/health", "/dead-letters"}) {
      assertThat(there.call("GET", path, null).status()).as(path).isIn(401, 403);
    }
  }
}
