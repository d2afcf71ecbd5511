package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.ReportReader;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads SES events from an HTTPS subscription of an SNS topic, and confirms the subscription. */
@Component
final class SesReports implements ReportReader {

  private static final Logger log = LoggerFactory.getLogger(SesReports.class);

  private final Map<String, SnsTopic> topics = new HashMap<>();

  SesReports(HttpApi api, SesSettings settings) {
    settings.topicArns().forEach(arn -> topics.put(arn, new SnsTopic(api, arn, settings)));
  }

  @Override
  public String provider() {
    return "ses";
  }

  @Override
  public boolean isEnabled() {
    return !topics.isEmpty();
  }

  /** An SNS message of 256 KB, escaped inside its envelope. */
  @Override
  public int maxBodyBytes() {
    return 524_288;
  }

  @Override
  public List<DeliveryReport> read(WebhookRequest request) {
    JsonNode message = request.json();
    String arn = message.path("TopicArn").asString("");
    SnsTopic topic = topics.get(arn);
    if (topic == null) {
      throw new WebhookNotAuthentic(
          "TopicArn is not in email.ses.topic-arns, or the subscription uses raw message delivery.");
    }
    topic.verify(message);
    switch (message.path("Type").asString("")) {
      case "Notification" -> {
        return reports(message);
      }
      case "SubscriptionConfirmation" -> {
        topic.confirmSubscription(message.path("Token").asString(""));
        log.info("Confirmed the subscription to SNS topic {}", arn);
      }
      case "UnsubscribeConfirmation" ->
          log.warn("The subscription to SNS topic {} was deleted; its delivery reports stop", arn);
      default -> throw new IllegalArgumentException("Type is not an SNS message type");
    }
    return List.of();
  }

  private static List<DeliveryReport> reports(JsonNode message) {
    JsonNode event;
    try {
      event = JsonMapper.shared().readTree(message.path("Message").asString(""));
    } catch (JacksonException notAnEvent) {
      return List.of(); // SES tests a new event destination with a plain-text message
    }
    // Notifications that are configured on an identity have a notificationType and no tags.
    String type = event.path("eventType").asString(event.path("notificationType").asString(""));
    ReportKind kind = kind(type, event);
    if (kind == null) {
      return List.of();
    }
    JsonNode part = event.path(type.equals("Send") ? "mail" : StringUtils.uncapitalize(type));
    return List.of(
        new DeliveryReport(
            "ses:" + message.path("MessageId").asString(""),
            kind,
            part.has("timestamp")
                ? DeliveryReport.parseTime(part, "timestamp")
                : DeliveryReport.parseTime(message, "Timestamp"),
            event.at("/mail/messageId").asString(""),
            DeliveryReport.parseEventId(
                event.at("/mail/tags").path(DeliveryReport.METADATA_KEY).path(0)),
            BounceReason.detail(
                Stream.of("bounceType", "bounceSubType", "complaintSubType", "delayType", "reason")
                    .filter(part::hasNonNull)
                    .map(field -> part.path(field).asString(""))
                    .collect(Collectors.joining(" ")),
                reply(part))));
  }

  private static @Nullable ReportKind kind(String type, JsonNode event) {
    return switch (type) {
      case "Send" -> ReportKind.ACCEPTED;
      case "Delivery" -> ReportKind.DELIVERED;
      case "DeliveryDelay" -> ReportKind.DELAYED;
      case "Bounce" -> bounceKind(event.path("bounce"));
      case "Complaint" -> // SES does not attempt an address that is on a suppression list
          event.at("/complaint/complaintSubType").asString("").endsWith("SuppressionList")
              ? ReportKind.BOUNCED
              : ReportKind.COMPLAINED;
      case "Reject", "Rendering Failure" -> ReportKind.FAILED;
      default -> null;
    };
  }

  private static ReportKind bounceKind(JsonNode bounce) {
    return isAutoReply(bounce)
        ? ReportKind.ACCEPTED
        : ReportKind.ofBounce(
            bounce.path("bounceType").asString("").equals("Permanent"), reply(bounce));
  }

  private static String reply(JsonNode bounce) {
    JsonNode recipient = bounce.at("/bouncedRecipients/0");
    return recipient.path("diagnosticCode").asString("")
        + " "
        + recipient.path("status").asString("");
  }

  /**
   * SES has stopped trying after any bounce, even a transient one. The exception is an
   * out-of-office reply, which it reports as a general transient bounce without a delivery status.
   */
  private static boolean isAutoReply(JsonNode bounce) {
    JsonNode recipient = bounce.at("/bouncedRecipients/0");
    return bounce.path("bounceType").asString("").equals("Transient")
        && bounce.path("bounceSubType").asString("").equals("General")
        && Stream.of("action", "status", "diagnosticCode").noneMatch(recipient::hasNonNull);
  }
}
