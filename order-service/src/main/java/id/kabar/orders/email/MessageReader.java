package id.kabar.orders.email;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.api.FieldReader;
import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.TextRepair;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.support.mime.References;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Reads the field {@code message}. The bodies stay as they were written. A value that a header
 * cannot carry is repaired or dropped with a warning, which never quotes it.
 */
@Component
class MessageReader implements FieldReader<NewMessage> {

  private static final int MAX_BYTES = 1024 * 1024;

  private static final List<String> FIELDS =
      List.of("subject", "text", "html", "fromName", "replyTo", "headers", "mime");

  private static final List<String> HEADERS =
      List.of(
          "List-Unsubscribe",
          "List-Unsubscribe-Post",
          "Precedence",
          "In-Reply-To",
          "References",
          "X-Track");

  /** Amazon SES has the lowest limit. */
  private static final int MAX_HEADER = 870;

  private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]{1," + MAX_HEADER + "}");
  private static final Pattern WHITESPACE = Pattern.compile("\\s+");
  private static final Pattern NOT_IN_A_LINE = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+");
  private static final Pattern NOT_IN_A_NAME = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}<>]+");
  private static final Pattern NOT_IN_A_BODY = Pattern.compile("[\\x00\\p{Cs}]");
  private static final Pattern NAMED_ADDRESS =
      Pattern.compile("([^<>\\p{Cc}\\p{Cs}]{0,200})<([^<>]+)>");

  @Override
  public Class<NewMessage> type() {
    return NewMessage.class;
  }

  @Override
  public @Nullable NewMessage read(JsonNode value, String path, Fields fields) {
    if (!value.isObject()) {
      throw new InvalidValue(
          "must be an object with subject, and text or html; or with mime, the whole email in Base64");
    }
    return value.hasNonNull("mime")
        ? readMime(value, path, fields)
        : readFields(value, path, fields);
  }

  private static @Nullable MimeMessage readMime(JsonNode value, String path, Fields fields) {
    value.propertyNames().stream()
        .filter(name -> !name.equals("mime") && !isAbsent(value.get(name)))
        .limit(FIELDS.size())
        .forEach(
            name ->
                fields.reject(
                    path + "." + name, "must be omitted, because mime is the whole email"));
    return fields.read(
        path + ".mime", new Given(value, path, fields).string("mime"), MimeReader::read);
  }

  private static FieldsMessage readFields(JsonNode value, String path, Fields fields) {
    value.propertyNames().stream()
        .filter(name -> !FIELDS.contains(name))
        .limit(FIELDS.size())
        .forEach(
            name -> fields.reject(path + "." + name, "is not a known field; " + adviceOn(name)));
    var message = new Given(value, path, fields);
    requireRoomFor(message.string("subject"), message.string("text"), message.string("html"));
    String subject = message.line("subject", NOT_IN_A_LINE, NewMessage.MAX_SUBJECT);
    if (subject == null) {
      message.warn("subject", "is missing, so the email shows " + NewMessage.NO_SUBJECT);
    }
    return new FieldsMessage(
        Objects.requireNonNullElse(subject, NewMessage.NO_SUBJECT),
        message.body("text"),
        message.body("html"),
        message.line("fromName", NOT_IN_A_NAME, FieldsMessage.MAX_NAME),
        replyTo(value.path("replyTo"), warning -> message.warn("replyTo", warning)),
        headers(value.path("headers"), warning -> message.warn("headers", warning)));
  }

  private static String adviceOn(String unknownField) {
    return switch (unknownField) {
      case "from" -> "the address is that of the brand or email.from, and fromName sets the name";
      case "to", "cc", "bcc" ->
          "each recipient needs a request and a key of their own, with to beside message";
      case "attachments" -> "put it beside message";
      default -> "use " + String.join(", ", FIELDS);
    };
  }

  private static void requireRoomFor(String... parts) {
    // The characters are counted first, so that a far too long text is not copied.
    if (Stream.of(parts).mapToInt(String::length).sum() > MAX_BYTES
        || Stream.of(parts).mapToInt(part -> part.getBytes(UTF_8).length).sum() > MAX_BYTES) {
      throw Problem.BODY_TOO_LARGE.exception(
          "The message's subject, text and html exceed the limit of "
              + MAX_BYTES
              + " bytes (1 MiB). Send images as attachments with a contentId, not as data: URIs.");
    }
  }

  private static @Nullable String replyTo(JsonNode value, Consumer<String> warn) {
    if (isAbsent(value)) {
      return null;
    }
    String typed = value.stringValue("").strip();
    Matcher named = NAMED_ADDRESS.matcher(typed);
    boolean hasName = named.matches();
    try {
      String address =
          EmailAddress.read(hasName ? named.group(2) : typed)
              .asRecipient()
              .forMailServers()
              .value();
      if (!HEADER_VALUE.matcher(address).matches()) {
        throw new InvalidValue("must be an ASCII address, which every mail server accepts");
      }
      return hasName ? named.group(1) + "<" + address + ">" : address;
    } catch (InvalidValue invalid) {
      warn.accept("was dropped: it must be one ASCII address, such as Ani <ani@example.com>");
      return null;
    }
  }

  private static Map<String, String> headers(JsonNode given, Consumer<String> warn) {
    Map<String, String> kept = new TreeMap<>();
    if (!isAbsent(given) && !given.isObject()) {
      warn.accept("were dropped: they must be an object of names and values");
    }
    for (Map.Entry<String, JsonNode> header : given.properties()) {
      String name =
          HEADERS.stream().filter(header.getKey()::equalsIgnoreCase).findAny().orElse(null);
      String value = WHITESPACE.matcher(header.getValue().stringValue("")).replaceAll(" ").strip();
      if ("References".equals(name)) {
        value = References.shortened(value, MAX_HEADER);
      }
      if (name == null) {
        warn.accept("were dropped, except for " + String.join(", ", HEADERS));
      } else if (HEADER_VALUE.matcher(value).matches()) {
        kept.put(name, value);
      } else if (!isAbsent(header.getValue())) {
        warn.accept("lost " + name + ": it must be a string of at most 870 ASCII characters");
      }
    }
    return kept;
  }

  /** PHP encodes an empty map as an array. */
  private static boolean isAbsent(JsonNode value) {
    return value.isValueNode() ? value.asString("").isBlank() : value.isEmpty();
  }

  /** The text fields of one message. */
  private record Given(JsonNode message, String path, Fields fields) {

    /** Empty if the field is absent or invalid. */
    String string(String name) {
      if (message.hasNonNull(name) && !message.get(name).isString()) {
        fields.reject(path + "." + name, "must be a string");
      }
      return message.path(name).stringValue("");
    }

    @Nullable String body(String name) {
      String body =
          isSendable(string(name)) ? string(name) : without(NOT_IN_A_BODY, name, "\uFFFD");
      return body.isBlank() ? null : body;
    }

    /** Spares nearly every body the much slower search for {@link #NOT_IN_A_BODY}. */
    private static boolean isSendable(String body) {
      int i = 0;
      while (i < body.length()) {
        int c = body.codePointAt(i);
        if (c == 0 || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
          return false;
        }
        i += Character.charCount(c);
      }
      return true;
    }

    @Nullable String line(String name, Pattern forbidden, int max) {
      String line = without(forbidden, name, " ").strip();
      return line.isEmpty() ? null : TextRepair.shortened(line, max, it -> warn(name, it));
    }

    private String without(Pattern forbidden, String name, String replacement) {
      String given = string(name);
      String repaired = forbidden.matcher(given).replaceAll(replacement);
      if (!repaired.equals(given)) {
        warn(name, "had characters that an email cannot carry there, which were replaced");
      }
      return repaired;
    }

    void warn(String name, String warning) {
      fields.warn(path + "." + name, warning);
    }
  }
}
