package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.ScriptedSmtp;
import id.kabar.testservers.TestKafka;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Delivery reports match emails that were sent over SMTP. */
@Tag("slow")
class SmtpReportsIT extends SeveralInstances {

  private final int webhookPort = Ports.free();

  @Test
  void matchesByTheIdOfThe250ReplyAndResolvesALostReplyByMetadata() {
    try (ScriptedSmtp smtp = new ScriptedSmtp().to(".", "250 2.0.0 Ok: queued as 4F2A1")) {
      TestKafka.shared().createTopic(topic, 1);
      start(
          "email.provider=smtp",
          "email.smtp.vendor=postmark",
          "spring.mail.host=127.0.0.1",
          "spring.mail.port=" + smtp.port(),
          "server.address=127.0.0.1",
          "email.webhooks.port=" + webhookPort,
          "email.postmark.webhook-credentials=hook:old,hook:secret",
          "notification.orders.url=" + PROVIDER.url());
      List<UUID> replied = pay(1);
      awaitSent(replied);
      smtp.to(".", ScriptedSmtp.CLOSES);
      UUID lost = pay(1).getFirst();
      eventually().until(this::deadLetters, List.of("OPEN OUTCOME_UNKNOWN")::equals);

      reportDelivery("4F2A1", Map.of());
      reportDelivery("never-seen", Map.of("kabar_event_id", lost));

      assertThat(jdbc.sql("select event_id from delivery_report").query(UUID.class).list())
          .containsExactlyInAnyOrder(replied.getFirst(), lost);
      assertThat(deadLetters()).containsExactly("RESOLVED OUTCOME_UNKNOWN");
      assertThat(smtp.received()).isEqualTo(2);
    }
  }

  private void reportDelivery(String messageId, Map<String, UUID> metadata) {
    ServiceClient.of(URI.create("http://127.0.0.1:" + webhookPort))
        .as("hook", "secret")
        .call(
            "POST",
            "/webhooks/postmark",
            Map.of(
                "RecordType",
                "Delivery",
                "DeliveredAt",
                "2026-12-01T10:00:00Z",
                "MessageID",
                messageId,
                "Metadata",
                metadata))
        .expect(200);
  }

  private List<String> deadLetters() {
    return jdbc.sql("select state || ' ' || cause from dead_letter").query(String.class).list();
  }
}
