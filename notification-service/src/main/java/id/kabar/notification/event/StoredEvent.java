package id.kabar.notification.event;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lenient access to the top-level fields of a payload. A malformed field counts as absent. */
public record StoredEvent(JsonNode json) {

  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Any other field, including those of custom kinds, may hold personal data. */
  private static final List<String> NON_PERSONAL =
      List.of(
          "eventId",
          "orderId",
          "orderNumber",
          "totalAmount",
          "currency",
          "paidAt",
          "occurredAt",
          "sequence",
          "reference",
          "amount",
          "refundedAmount",
          Lineage.COPY_OF,
          ReportKey.COPY_MARK,
          Lineage.RESEND_OF,
          "otherRecipient",
          "emailId",
          "attachmentCount",
          "attachmentBytes",
          "messageBytes");

  /** Of a requested email only: an event of a custom kind may use these names for anything. */
  private static final List<String> OF_REQUEST = List.of("kind", "key");

  /** A payload that is not JSON has no fields. */
  public static StoredEvent of(byte @Nullable [] payload) {
    try {
      return new StoredEvent(JsonMapper.shared().readTree(payload == null ? new byte[0] : payload));
    } catch (JacksonException notJson) {
      return new StoredEvent(JsonMapper.shared().missingNode());
    }
  }

  /** The position among the events of its order, from 1. */
  public int sequence() {
    return Math.max(1, json.path("sequence").intValue(1));
  }

  /** Returns whether this is a requested email without an order. */
  public boolean isStandalone() {
    return !json.hasNonNull("orderId") && uuid("emailId") != null;
  }

  /** Returns whether the email goes to another mailbox than that of its order's customer. */
  public boolean hasOtherRecipient() {
    return json.path("otherRecipient").booleanValue(false);
  }

  public Lineage lineage() {
    return Lineage.of(this);
  }

  public Visibility visibility() {
    if (isStandalone() && json.path("secret").booleanValue(false)) {
      return Visibility.SECRET;
    }
    return isMarkedPrivate() ? Visibility.PRIVATE : Visibility.ORDINARY;
  }

  /** The API's field {@code private}, which a secret message without a reference also has. */
  public boolean isMarkedPrivate() {
    return isStandalone() && json.path("private").booleanValue(false);
  }

  /** In the format of 0.5.0 and later, every message has {@code dataExpired}. */
  public Content content() {
    if (uuid("emailId") == null || !json.has("messageBytes")) {
      return new Content.Template(json.path("dataExpired").booleanValue(false));
    }
    long bytes = json.path("messageBytes").longValue(0);
    return json.path("mime").booleanValue(false)
        ? new Content.Mime(bytes, lineage().isOriginal() ? text("messageId") : null)
        : new Content.Fields(bytes);
  }

  /** Whether this is a message to a list of subscribers. */
  public boolean isBulk() {
    return content() instanceof Content.Message && json.path("bulk").booleanValue(false);
  }

  /** The number of files that came with its request. */
  public int attachmentCount() {
    return Math.max(0, json.path("attachmentCount").intValue(0));
  }

  /**
   * When an event of this type happened according to the shop. Other types have these fields too,
   * but there they date an earlier event of the order.
   */
  public @Nullable Instant reportedAt(String type) {
    return switch (type) {
      case "id.kabar.OrderConfirmed.v1" -> time("orderedAt");
      case "id.kabar.OrderCancelled.v1", "id.kabar.PaidOrderCancelled.v1" -> time("cancelledAt");
      case "id.kabar.OrderPaid.v1" -> time("paidAt");
      case "id.kabar.OrderRefunded.v1" -> time("refundedAt");
      case "id.kabar.OrderShipped.v1" -> time("shippedAt");
      default -> null;
    };
  }

  /** Returns only the fields that are known to say nothing about the customer. */
  public ObjectNode withoutPersonalData() {
    ObjectNode kept = JsonMapper.shared().createObjectNode();
    for (String field : NON_PERSONAL) {
      if (json.path(field).isValueNode()) {
        kept.set(field, json.path(field));
      }
    }
    if (uuid("emailId") != null) {
      OF_REQUEST.stream()
          .filter(field -> text(field) != null)
          .forEach(field -> kept.set(field, json.path(field)));
    }
    return kept;
  }

  public @Nullable String text(String field) {
    return json.path(field).isString() ? json.path(field).stringValue() : null;
  }

  public @Nullable UUID uuid(String field) {
    String text = text(field);
    return text != null && UUID_TEXT.matcher(text).matches() ? UUID.fromString(text) : null;
  }

  public @Nullable Instant time(String field) {
    return parseTime(text(field));
  }

  /** Returns null unless the text is a time that the database can store. */
  public static @Nullable Instant parseTime(@Nullable String text) {
    try {
      return text == null || !Character.isDigit(text.isEmpty() ? ' ' : text.charAt(0))
          ? null
          : storable(Instant.parse(text));
    } catch (DateTimeException notATime) {
      return null;
    }
  }

  private static @Nullable Instant storable(Instant time) {
    int year = time.atOffset(ZoneOffset.UTC).getYear();
    return year >= 1 && year <= 9999 ? time : null;
  }
}
