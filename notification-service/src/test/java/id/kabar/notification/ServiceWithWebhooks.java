package id.kabar.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.settings.EmailSettings;
import id.kabar.serviceclient.ServiceClient;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.beans.factory.annotation.Autowired;

/** The running service, to which the provider reports what became of emails. */
public abstract class ServiceWithWebhooks extends RunningService {

  @Autowired protected EmailSettings email;

  protected URI webhookPort() {
    return URI.create("http://localhost:" + email.webhooks().port());
  }

  protected String messageOf(UUID event) {
    return one(
        String.class, "select provider_message_id from processed_event where event_id = ?", event);
  }

  /** Posts a report as Resend does; returns the status of the response. */
  protected int report(String id, String type, String message) {
    String body =
        """
        {"type":"email.%s","created_at":"%s","data":{"email_id":"%s","to":["%s"],\
        "bounce":{"message":"no mailbox %s","subType":"General","type":"Permanent"}}}"""
            .formatted(
                type, Instant.now(), message, OrderPaidRecords.ADDRESS, OrderPaidRecords.ADDRESS);
    return report(id, Instant.now(), body, "a2FiYXI=");
  }

  protected int report(String id, Instant at, String body, String secret) {
    String time = Long.toString(at.getEpochSecond());
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret), "HmacSHA256"));
      byte[] signature = mac.doFinal((id + "." + time + "." + body).getBytes(UTF_8));
      return ServiceClient.of(webhookPort())
          .with("svix-id", id)
          .with("svix-timestamp", time)
          .with("svix-signature", "v1,c3R1ZmY= v1," + Base64.getEncoder().encodeToString(signature))
          .call("POST", "/webhooks/email", body)
          .status();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
