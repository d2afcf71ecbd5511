package id.kabar.orders.intake.rejection;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.StrictUuids;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * What identifies a report. Of a rejected one, it has what a possibly malformed body reveals.
 *
 * @param customer as the shop typed it, so it may be invalid
 * @param to the recipient of an email, also as typed
 */
public record Report(
    String kind,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Nullable String reference,
    @Nullable EmailAddress customer,
    @Nullable EmailAddress to,
    @Nullable String emailReference) {

  public static final String CONFIRMATION = "confirmation";
  public static final String PAYMENT = "payment";
  public static final String CANCELLATION = "cancellation";
  public static final String REFUND = "refund";
  public static final String SHIPMENT = "shipment";
  public static final String EMAIL = "email";

  /** Of a request whose path resembles no route. */
  private static final String UNKNOWN = "unknown";

  private static final Set<String> FIELDS =
      Set.of("orderNumber", "reference", "payLater", "kind", "key", "customerEmail", "to");

  /** The identifiers that the API accepts; any other text may be personal, or unfit for a log. */
  private static final Pattern IDENTIFIER =
      Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{1,100}");

  private static final Map<String, Pattern> OTHER_IDENTIFIERS =
      Map.of(
          "kind",
          Pattern.compile("[A-Za-z0-9][A-Za-z0-9 ._-]{0,63}"), // also with wrong separators
          "key",
          Pattern.compile("[^\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]{1,200}"),
          "customerEmail",
          Pattern.compile(".{1,400}"),
          "to",
          Pattern.compile(".{1,400}"));

  private static final Pattern ORDER_IN_PATH = Pattern.compile("(?i)/orders?/+([^/]+)");
  private static final Pattern BETWEEN_ADDRESSES = Pattern.compile("[\\p{Z}\\p{C}<>,;]+");

  public Report(
      String kind,
      @Nullable UUID orderId,
      @Nullable String orderNumber,
      @Nullable String reference) {
    this(kind, orderId, orderNumber, reference, null, null, null);
  }

  /** The body of a request by id need not have the order's number. */
  public static Report of(
      String kind, @Nullable UUID id, @Nullable String number, @Nullable String reference) {
    return new Report(kind, id, id == null ? number : null, reference);
  }

  public static Report ofEmail(String kind, String key, @Nullable String number) {
    return new Report(EMAIL, null, number, kind + "/" + key);
  }

  /** Returns nothing for a request that would cause no email, or whose id is no UUID. */
  static Optional<Report> ofRejected(String kind, @Nullable String id, byte[] body) {
    Map<String, String> fields = topLevelFields(body);
    if ((kind.equals(CONFIRMATION) && !isPaidLater(fields))
        || (id != null && !StrictUuids.isCanonical(id))) {
      return Optional.empty();
    }
    return Optional.of(
        id == null
            ? of(kind, fields)
            : of(kind, UUID.fromString(id), null, referenceOf(kind, fields)));
  }

  /** Returns nothing unless the body or the path identifies an email or an order. */
  static Optional<Report> ofUnknownPath(String path, byte[] body) {
    Map<String, String> fields = topLevelFields(body);
    if (fields.containsKey("key")) {
      return Optional.of(of(EMAIL, fields));
    }
    String number = fields.get("orderNumber");
    Matcher order = ORDER_IN_PATH.matcher(path);
    UUID id =
        order.find() && StrictUuids.isCanonical(order.group(1))
            ? UUID.fromString(order.group(1))
            : null;
    return id == null && number == null
        ? Optional.empty()
        : Optional.of(of(UNKNOWN, id, number, fields.get("reference")));
  }

  /** Unlike a request, every row counts, because no caller sees its rejection. */
  public static Report ofRow(String type, byte[] body) {
    Map<String, String> fields = topLevelFields(body);
    String kind = type.equals("order") && isPaidLater(fields) ? CONFIRMATION : type;
    return of(kind, fields);
  }

  private static Report of(String kind, Map<String, String> fields) {
    return new Report(
        kind,
        null,
        fields.get("orderNumber"),
        referenceOf(kind, fields),
        asTyped(fields.get("customerEmail")),
        asTyped(fields.get("to")),
        kind.equals(EMAIL) ? fields.get("reference") : null);
  }

  private static @Nullable EmailAddress asTyped(@Nullable String text) {
    return text == null ? null : new EmailAddress(text);
  }

  /** Its addresses, and those within an invalid one such as {@code Ani <ani@example.com>}. */
  String[] mailboxes() {
    return Stream.of(customer, to)
        .filter(Objects::nonNull)
        .map(EmailAddress::value)
        .flatMap(
            typed ->
                Stream.concat(
                    Stream.of(typed),
                    BETWEEN_ADDRESSES.splitAsStream(typed).filter(it -> it.contains("@"))))
        .map(Report::mailboxOf)
        .distinct()
        .toArray(String[]::new);
  }

  /** The form that all spellings of an address share, even of an invalid one. */
  static String mailboxOf(String typed) {
    try {
      return EmailAddress.readStored(typed).mailbox();
    } catch (InvalidValue invalid) {
      return typed.replaceAll("\\p{C}", "").toLowerCase(Locale.ROOT);
    }
  }

  /** What a rejected report may keep of its address; null if that is invalid. */
  @Nullable String customerDigest() {
    try {
      return customer == null || orderNumber == null
          ? null
          : ErasedAddress.of(EmailAddress.read(customer.value()), orderNumber, List.of()).stored();
    } catch (InvalidValue invalid) {
      return null;
    }
  }

  public static @Nullable String orderNumberOf(byte[] body) {
    return topLevelFields(body).get("orderNumber");
  }

  boolean isEmail() {
    return kind.equals(EMAIL);
  }

  /** For a log line. An email's key is left out, as in every log. */
  String describe() {
    Object order = orderId == null ? orderNumber : orderId;
    return order == null && isEmail()
        ? "report of an email without an order"
        : kind + " report of order " + requireNonNullElse(order, "(unknown)");
  }

  private static boolean isPaidLater(Map<String, String> fields) {
    return !"false".equals(fields.getOrDefault("payLater", "false"));
  }

  private static @Nullable String referenceOf(String kind, Map<String, String> fields) {
    return switch (kind) {
      case REFUND, SHIPMENT -> fields.get("reference");
      case EMAIL -> kindAndKey(fields);
      default -> null;
    };
  }

  /** Returns KIND/KEY, in which an unreadable part is empty; null if both are. */
  private static @Nullable String kindAndKey(Map<String, String> fields) {
    String both =
        fields.getOrDefault("kind", "").toLowerCase(Locale.ROOT)
            + "/"
            + fields.getOrDefault("key", "");
    return both.equals("/") ? null : both;
  }

  /** Reads up to the first syntax error, because a malformed report often still has its number. */
  private static Map<String, String> topLevelFields(byte[] body) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = JsonMapper.shared().createParser(body)) {
      parser.nextToken();
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        JsonToken value = parser.nextToken();
        if (FIELDS.contains(name)
            && value != null
            && value.isScalarValue()
            && value != JsonToken.VALUE_NULL) {
          String text = TypedText.trimmed(parser.getString());
          if (OTHER_IDENTIFIERS.getOrDefault(name, IDENTIFIER).matcher(text).matches()) {
            fields.put(name, text);
          }
        }
        if (name.equals("message") && value == JsonToken.START_OBJECT) {
          fields.putIfAbsent("kind", "message"); // its default
        }
        parser.skipChildren();
      }
      return fields;
    } catch (JacksonException malformed) {
      return fields;
    }
  }
}
