package id.kabar.notification.provider;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What a provider reports about one email. It is matched by event id, or else by message id.
 *
 * @param id the same each time the provider repeats this report
 * @param at by the provider's clock
 * @param messageId as the provider returned it when it accepted the email; may be empty
 * @param eventId from the metadata {@link #METADATA_KEY}; null if the report has none
 * @param detail a short category such as {@code Transient MailboxFull}; may be empty
 */
public record DeliveryReport(
    String id,
    ReportKind kind,
    Instant at,
    String messageId,
    @Nullable UUID eventId,
    String detail) {

  /** The metadata key under which the event id is sent. It is valid at all supported providers. */
  public static final String METADATA_KEY = "kabar_event_id";

  private static final Pattern ID = Pattern.compile("\\P{Cc}{1,500}");
  private static final Pattern CATEGORY = Pattern.compile("[\\w .,:()/-]{1,100}");
  private static final Pattern EVENT_ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Drops a detail that is free text, because it may quote the customer's address. */
  public DeliveryReport {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException("its id must have 1 to 500 printable characters");
    }
    messageId = ApiResponse.normalizeMessageId(messageId);
    detail = CATEGORY.matcher(detail).matches() ? detail.strip() : "";
  }

  /** Parses the metadata value; null if it is absent or not a UUID. */
  public static @Nullable UUID parseEventId(JsonNode value) {
    String text = value.asString("");
    return EVENT_ID.matcher(text).matches() ? UUID.fromString(text) : null;
  }

  /**
   * Parses a field that holds an RFC 3339 timestamp or seconds since 1970.
   *
   * @throws IllegalArgumentException if it holds neither
   */
  public static Instant parseTime(JsonNode parent, String field) {
    JsonNode value = parent.path(field);
    try {
      return value.isNumber()
          ? Instant.ofEpochMilli(Math.round(value.asDouble() * 1_000))
          : OffsetDateTime.parse(value.asString("")).toInstant();
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(field + " is not a timestamp", e);
    }
  }
}
