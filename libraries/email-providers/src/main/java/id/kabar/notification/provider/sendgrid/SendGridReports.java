package id.kabar.notification.provider.sendgrid;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Reads SendGrid's signed Event Webhook. The age of a signature is not limited: SendGrid retries
 * for 24 hours, and a repeated event changes nothing.
 */
@Component
final class SendGridReports implements ReportReader {

  private static final Logger log = LoggerFactory.getLogger(SendGridReports.class);
  private static final String HEADER_PREFIX = "X-Twilio-Email-Event-Webhook-";

  /** The reasons for dropping an email that concern its address. */
  private static final Set<String> SUPPRESSIONS =
      Set.of("Bounced Address", "Spam Reporting Address", "Invalid");

  private final List<PublicKey> keys;

  SendGridReports(SendGridSettings settings) {
    this.keys = settings.webhookKeys().stream().map(SendGridReports::key).toList();
  }

  private static PublicKey key(String text) {
    try {
      byte[] encoded = Base64.getDecoder().decode(text.replaceAll("-----[A-Z ]+-----|\\s", ""));
      return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
    } catch (IllegalArgumentException | GeneralSecurityException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.sendgrid.webhook-keys",
          "(not shown)",
          "Each entry must be the Base64 verification key that SendGrid shows for the webhook.");
    }
  }

  @Override
  public String provider() {
    return "sendgrid";
  }

  @Override
  public boolean isEnabled() {
    return !keys.isEmpty();
  }

  /** SendGrid posts events in batches. */
  @Override
  public int maxBodyBytes() {
    return 1_048_576;
  }

  @Override
  public List<DeliveryReport> read(WebhookRequest request) {
    if (keys.stream().noneMatch(key -> isSigned(request, key))) {
      throw new WebhookNotAuthentic("The signature matches no key in email.sendgrid.webhook-keys.");
    }
    JsonNode events = request.json();
    if (!events.isArray()) {
      throw new IllegalArgumentException("the body is not an array of events");
    }
    List<DeliveryReport> reports = new ArrayList<>();
    for (JsonNode event : events) {
      try {
        kind(event).ifPresent(kind -> reports.add(report(kind, event)));
      } catch (IllegalArgumentException e) {
        // Rejecting the request would lose the other events in the batch.
        log.warn("Skipped a malformed SendGrid event: {}", e.getMessage());
      }
    }
    return reports;
  }

  private static boolean isSigned(WebhookRequest request, PublicKey key) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initVerify(key);
      signature.update(request.header(HEADER_PREFIX + "Timestamp").getBytes(UTF_8));
      signature.update(request.body());
      return signature.verify(
          Base64.getDecoder().decode(request.header(HEADER_PREFIX + "Signature")));
    } catch (IllegalArgumentException | SignatureException malformed) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot verify ECDSA signatures", e);
    }
  }

  private static Optional<ReportKind> kind(JsonNode event) {
    return Optional.ofNullable(
        switch (event.path("event").asString("")) {
          case "processed" -> ReportKind.ACCEPTED;
          case "delivered" -> ReportKind.DELIVERED;
          case "deferred" -> ReportKind.DELAYED;
          case "bounce" -> // the other types are blocked and expired
              ReportKind.ofBounce(
                  event.path("type").asString("bounce").equals("bounce"),
                  event.path("reason").asString("") + " " + event.path("status").asString(""));
          case "dropped" ->
              SUPPRESSIONS.contains(event.path("reason").asString(""))
                  ? ReportKind.BOUNCED
                  : ReportKind.FAILED;
          case "spamreport" -> ReportKind.COMPLAINED;
          default -> null;
        });
  }

  private static DeliveryReport report(ReportKind kind, JsonNode event) {
    // sg_message_id is the id that the send returned, followed by a dot and routing information.
    String messageId = event.path("sg_message_id").asString("").replaceFirst("\\..*", "");
    String detail =
        event.path("event").asString("").equals("dropped")
            ? event.path("reason").asString("")
            : event.path("status").asString("")
                + " "
                + event.path("bounce_classification").asString("");
    return new DeliveryReport(
        "sendgrid:" + kind + ":" + event.path("sg_event_id").asString(messageId),
        kind,
        DeliveryReport.parseTime(event, "timestamp"),
        messageId,
        DeliveryReport.parseEventId(event.path(DeliveryReport.METADATA_KEY)),
        kind.isFailure() ? BounceReason.detail(detail, event.path("reason").asString("")) : detail);
  }
}
