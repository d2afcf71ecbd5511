package id.kabar.notification.content;

import id.kabar.notification.content.templates.Links;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.event.Addresses;
import id.kabar.notification.event.Lineage;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.support.values.Times;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Currency;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of an event. Reading a required field throws {@link UnreadableRecord} if it is missing
 * or invalid. An invalid optional field counts as absent: it is no reason to withhold the email.
 *
 * <p>A plugin may call {@link #has}, {@link #text}, {@link #url}, {@link #money(String)}, {@link
 * #time} and {@link #raw}. The other members are public only for the subpackages, and can change in
 * any release.
 */
public final class EventData {

  private static final long MAX_AMOUNT = 9_007_199_254_740_991L;
  private static final int UUID_LENGTH = 36;

  /** The range that PostgreSQL can store as well. */
  private static final Instant EARLIEST = Instant.parse("0001-01-01T00:00:00Z");

  private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

  /** Line breaks, and the characters that reverse the direction of the text after them. */
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

  private static final Pattern LOCALE_SUFFIX = Pattern.compile("[.@,;].*");

  private final JsonNode json;

  public EventData(JsonNode json) {
    this.json = json;
  }

  public boolean has(String field) {
    return json.hasNonNull(field);
  }

  /** Returns optional text as one line; empty if absent. */
  public String text(String field) {
    JsonNode value = json.path(field);
    return value.isString() ? singleLine(value.stringValue()) : "";
  }

  /** Returns an optional HTTP or HTTPS URL; empty if absent. */
  public String url(String field) {
    return Links.httpUrl(text(field));
  }

  /** Returns a required positive amount in the event's currency. */
  public Money money(String field) {
    return money(field, 1);
  }

  /** Returns the order's total, which is 0 if a coupon or a gift card covers it. */
  public Money total() {
    return money("totalAmount", 0);
  }

  private Money money(String field, long minimum) {
    JsonNode value = required(field);
    require(value.isIntegralNumber(), field, "is not an integer");
    require(
        value.canConvertToLong() && value.longValue() >= minimum && value.longValue() <= MAX_AMOUNT,
        field,
        "is out of range");
    return new Money(value.longValue(), currency());
  }

  /** Returns a required time. An event has it in UTC, and a request's data with any offset. */
  public Instant time(String field) {
    Instant time =
        isRequested()
            ? parse(
                field,
                "a time with its offset, such as 2026-12-24T09:30:00+07:00",
                text -> Times.parse(text.strip(), null).orElseThrow(IllegalArgumentException::new))
            : parse(field, "a time", Instant::parse);
    require(isRequested() || text(field).endsWith("Z"), field, "is not in UTC");
    require(!time.isBefore(EARLIEST) && !time.isAfter(LATEST), field, "is out of range");
    return time;
  }

  /** Returns the time that the shop reported in this field, or else the time of the event. */
  public Instant reportedTime(String field) {
    return time(has(field) ? field : "occurredAt");
  }

  /**
   * The same for a field that a request's data may have in any form, for the shop's own templates.
   */
  public Instant reportedTimeIfValid(String field) {
    return time(
        Times.parse(text(field), null)
                .filter(it -> it.isAfter(Instant.EPOCH) && it.isBefore(LATEST))
                .isPresent()
            ? field
            : "occurredAt");
  }

  /** Returns a field as it was written, or a missing node. */
  public JsonNode raw(String field) {
    return json.path(field);
  }

  public UUID id(String field) {
    UUID id = parse(field, "a UUID", UUID::fromString);
    require(text(field).length() == UUID_LENGTH, field, "is not a UUID");
    return id;
  }

  public boolean hasOrder() {
    return has("orderId");
  }

  public Lineage lineage() {
    return new StoredEvent(json).lineage();
  }

  public boolean isRequested() {
    return has("emailId") && has("kind");
  }

  /** Returns this event with the given fields in place of those that it lacks. */
  public EventData withFieldsOf(JsonNode fields) {
    if (!(fields instanceof ObjectNode given && json instanceof ObjectNode own)) {
      return this;
    }
    return new EventData(own.objectNode().setAll(given).setAll(own));
  }

  /** Returns the kind of a requested email. */
  public String kind() {
    String kind = parse("kind", "the name of a kind", text -> text);
    require(TemplateCatalog.isKindName(kind), "kind", "is not the name of a kind");
    return kind;
  }

  public Currency currency() {
    return parse("currency", "an ISO 4217 code", Currency::getInstance);
  }

  public String address(String field) {
    String address = parse(field, "one address", text -> text);
    require(Addresses.isValid(address), field, "is not one address");
    return address;
  }

  /** The shop reads its copy in its own language. */
  public @Nullable Locale readerLocale() {
    return lineage().isCopy() ? null : locale(text("customerLocale"));
  }

  /** Also reads {@code en_US.UTF-8} and the first language of an Accept-Language header. */
  public static @Nullable Locale locale(String text) {
    String tag = LOCALE_SUFFIX.matcher(text).replaceFirst("").strip().replace('_', '-');
    Locale locale = Locale.forLanguageTag(tag);
    return locale.getLanguage().isEmpty() ? null : locale;
  }

  public static String singleLine(String text) {
    return CONTROL.matcher(text).replaceAll(" ").strip();
  }

  private <T> T parse(String field, String expected, Function<String, T> parser) {
    JsonNode value = required(field);
    require(value.isString(), field, "is not " + expected);
    try {
      return parser.apply(value.stringValue());
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new UnreadableRecord(field + " is not " + expected);
    }
  }

  private JsonNode required(String field) {
    require(has(field), field, "is missing");
    return json.path(field);
  }

  private static void require(boolean condition, String field, String problem) {
    if (!condition) {
      throw new UnreadableRecord(field + " " + problem);
    }
  }
}
