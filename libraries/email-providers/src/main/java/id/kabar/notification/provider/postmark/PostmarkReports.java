package id.kabar.notification.provider.postmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Reads Postmark's webhook. Postmark does not sign it, so it is authenticated with HTTP Basic. */
@Component
final class PostmarkReports implements ReportReader {

  private static final Set<String> BAD_ADDRESS =
      Set.of("HardBounce", "BadEmailAddress", "ManuallyDeactivated");

  private final List<byte[]> authorizations;

  PostmarkReports(PostmarkSettings settings) {
    this.authorizations =
        settings.webhookCredentials().stream()
            .map(String::strip)
            .map(PostmarkReports::authorization)
            .toList();
  }

  private static byte[] authorization(String credentials) {
    if (!credentials.matches("[^:]+:.+")) {
      throw new InvalidConfigurationPropertyValueException(
          "email.postmark.webhook-credentials",
          "(not shown)",
          "Each entry must be user:password, without commas.");
    }
    return ("Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
        .getBytes(UTF_8);
  }

  @Override
  public String provider() {
    return "postmark";
  }

  @Override
  public boolean isEnabled() {
    return !authorizations.isEmpty();
  }

  /** A bounce can include the whole email. */
  @Override
  public int maxBodyBytes() {
    return 1_048_576;
  }

  @Override
  public List<DeliveryReport> read(WebhookRequest request) {
    byte[] given = request.header(HttpHeaders.AUTHORIZATION).getBytes(UTF_8);
    if (authorizations.stream().noneMatch(expected -> MessageDigest.isEqual(given, expected))) {
      throw new WebhookNotAuthentic(
          "The HTTP Basic credentials do not match email.postmark.webhook-credentials.");
    }
    JsonNode event = request.json();
    String type = event.path("Type").asString("");
    ReportKind kind =
        switch (event.path("RecordType").asString("")) {
          case "Delivery" -> ReportKind.DELIVERED;
          case "SpamComplaint" -> ReportKind.COMPLAINED;
          case "Bounce" -> bounceKind(type, event);
          default -> null;
        };
    if (kind == null) {
      return List.of();
    }
    String messageId = event.path("MessageID").asString("");
    // Only bounces and complaints have an ID; a message to one recipient is delivered once.
    String id = "postmark:" + messageId + ":" + kind + ":" + event.path("ID").asString("");
    return List.of(
        new DeliveryReport(
            id,
            kind,
            DeliveryReport.parseTime(
                event, kind == ReportKind.DELIVERED ? "DeliveredAt" : "BouncedAt"),
            messageId,
            DeliveryReport.parseEventId(event.path("Metadata").path(DeliveryReport.METADATA_KEY)),
            kind.isFailure() ? BounceReason.detail(type, reply(type, event)) : type));
  }

  /**
   * Postmark reports every reply to the return path as a bounce, including out-of-office replies.
   * Despite their names, Transient means that it has stopped trying, and SpamNotification that the
   * receiving server rejected the email.
   */
  private static ReportKind bounceKind(String type, JsonNode event) {
    return switch (type) {
      case "SpamComplaint" -> ReportKind.COMPLAINED;
      case "AutoResponder",
          "AddressChange",
          "ChallengeVerification",
          "OpenRelayTest",
          "Subscribe",
          "Unsubscribe" ->
          ReportKind.ACCEPTED;
      case "SMTPApiError" -> isSuppressed(event) ? ReportKind.BOUNCED : ReportKind.FAILED;
      default ->
          ReportKind.ofBounce(
              BAD_ADDRESS.contains(type) || event.path("Inactive").asBoolean(false),
              event.path("Details").asString(""));
    };
  }

  private static String reply(String type, JsonNode event) {
    return type.equals("SMTPApiError") && isSuppressed(event)
        ? "suppressed"
        : event.path("Details").asString("");
  }

  private static boolean isSuppressed(JsonNode event) {
    return Stream.of("Description", "Details", "Content")
        .anyMatch(field -> event.path(field).asString("").contains("marked as inactive"));
  }
}
