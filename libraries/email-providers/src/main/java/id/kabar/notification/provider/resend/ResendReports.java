package id.kabar.notification.provider.resend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import id.kabar.notification.settings.EmailSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Reads Resend's webhook, which is signed according to the Standard Webhooks specification. */
@Component
final class ResendReports implements ReportReader {

  private final List<Webhook> verifiers;

  ResendReports(EmailSettings settings) {
    this.verifiers =
        settings.webhooks().secrets().stream()
            .filter(secret -> !secret.isBlank())
            .map(ResendReports::verifier)
            .toList();
  }

  private static Webhook verifier(String secret) {
    try {
      return new Webhook(secret.strip());
    } catch (IllegalArgumentException | EmptyWebhookSecretException e) {
      throw new InvalidConfigurationPropertyValueException(
          "email.webhooks.secrets",
          "(not shown)",
          "Each secret must be whsec_ followed by Base64, as the provider shows it.");
    }
  }

  @Override
  public String provider() {
    return "resend";
  }

  @Override
  public boolean isEnabled() {
    return !verifiers.isEmpty();
  }

  @Override
  public List<DeliveryReport> read(WebhookRequest request) {
    if (verifiers.stream().noneMatch(verifier -> isSigned(request, verifier))) {
      throw new WebhookNotAuthentic(
          "The signature matches no secret in email.webhooks.secrets, or is older than five minutes.");
    }
    JsonNode event = request.json();
    JsonNode data = event.path("data");
    String type = event.path("type").asString("");
    ReportKind kind = kind(type, data.path("bounce"));
    if (kind == null) {
      return List.of();
    }
    String messageId = data.path("email_id").asString("");
    if (messageId.isEmpty()) {
      throw new IllegalArgumentException("data.email_id is missing");
    }
    return List.of(
        new DeliveryReport(
            header(request, "id"),
            kind,
            DeliveryReport.parseTime(event, "created_at"),
            messageId,
            DeliveryReport.parseEventId(data.path("tags").path(DeliveryReport.METADATA_KEY)),
            kind.isFailure()
                ? BounceReason.detail(
                    detail(data),
                    type.equals("email.suppressed") ? "suppressed" : cause(data.path("bounce")))
                : detail(data)));
  }

  private static boolean isSigned(WebhookRequest request, Webhook verifier) {
    Map<String, List<String>> headers = new HashMap<>();
    for (String name : List.of("id", "timestamp", "signature")) {
      headers.put("webhook-" + name, List.of(header(request, name)));
    }
    try {
      verifier.verify(new String(request.body(), UTF_8), headers);
      return true;
    } catch (WebhookVerificationException e) {
      return false;
    }
  }

  /** Resend delivers webhooks through Svix, which uses its own header prefix. */
  private static String header(WebhookRequest request, String name) {
    String standard = request.header("webhook-" + name);
    return standard.isEmpty() ? request.header("svix-" + name) : standard;
  }

  /** A bounce is final even if its type is Transient: retries are reported as delivery_delayed. */
  private static @Nullable ReportKind kind(String type, JsonNode bounce) {
    return switch (type) {
      case "email.sent" -> ReportKind.ACCEPTED;
      case "email.delivered" -> ReportKind.DELIVERED;
      case "email.delivery_delayed" -> ReportKind.DELAYED;
      case "email.bounced" ->
          ReportKind.ofBounce(
              bounce.path("type").asString("Permanent").equals("Permanent"), cause(bounce));
      case "email.suppressed" -> ReportKind.BOUNCED;
      case "email.failed" -> ReportKind.FAILED;
      case "email.complained" -> ReportKind.COMPLAINED;
      default -> null;
    };
  }

  /** Resend's own message continues with advice, which mentions the sender's reputation. */
  private static String cause(JsonNode bounce) {
    return bounce
        .at("/diagnosticCode/0")
        .asString(bounce.path("message").asString("").split("\\. ", 2)[0]);
  }

  private static String detail(JsonNode data) {
    return Stream.of("/bounce/type", "/bounce/subType", "/failed/reason", "/suppressed/type")
        .map(pointer -> data.at(pointer).asString(""))
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" "));
  }
}
