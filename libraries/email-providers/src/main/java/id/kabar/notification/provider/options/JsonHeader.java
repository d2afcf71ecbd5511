package id.kabar.notification.provider.options;

import id.kabar.support.mime.RawMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A vendor's header whose value is a JSON object, such as {@code X-SMTPAPI}. */
public record JsonHeader(RawMessage message, String name) {

  private static final int MAX_STRING_LENGTH = 900;

  /** The values of all headers of this name, merged; nothing if one is not an object. */
  public Optional<ObjectNode> read() {
    ObjectNode all = JsonMapper.shared().createObjectNode();
    try {
      for (String value : message.values(name)) {
        if (!(JsonMapper.shared().readTree(decoded(value)) instanceof ObjectNode one)) {
          return Optional.empty();
        }
        merge(one, all);
      }
      return Optional.of(all);
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }

  /** Strictly, so that an encoded word inside a JSON string stays text. */
  private static String decoded(String value) {
    try {
      return MimeUtility.decodeText(value).replaceAll("\\p{Cc}+", " ");
    } catch (UnsupportedEncodingException unknownCharset) {
      return value;
    }
  }

  public ObjectNode readOrEmpty() {
    return read().orElseGet(JsonMapper.shared()::createObjectNode);
  }

  public RawMessage set(ObjectNode value) {
    return message.with(name, inAscii(value));
  }

  /** Whether a string fits a line of a header, even if it has no space at which to fold it. */
  public static boolean fitsALine(String text) {
    return inAscii(text).length() <= MAX_STRING_LENGTH;
  }

  /** With spaces at which it can be folded, and with nothing that looks like an encoded word. */
  static String inAscii(Object value) {
    return JsonMapper.shared()
        .writerWithDefaultPrettyPrinter()
        .with(JsonWriteFeature.ESCAPE_NON_ASCII)
        .writeValueAsString(value)
        .replaceAll("\\R *", " ")
        .replace("=?", "=\\u003F");
  }

  /** Adds the values of a JSON object, which take precedence. */
  public RawMessage add(String json) {
    return read()
        .filter(own -> !own.isEmpty())
        .map(own -> set(merge((ObjectNode) JsonMapper.shared().readTree(json), own)))
        .orElseGet(() -> message.with(name, json));
  }

  /**
   * Adds the message's {@link Tags#metadata} to the object at this pointer, as far as it fits that
   * size.
   */
  public RawMessage addMetadata(String pointer, int maxBytes) {
    ObjectNode value = readOrEmpty();
    ObjectNode target = value.withObject(pointer, JsonNode.OverwriteMode.ALL, false);
    var metadata =
        Tags.of(message)
            .metadataWithin(
                Tags.MAX_METADATA,
                maxBytes - inAscii(target).length(),
                JsonHeader::fitsALine,
                JsonHeader::fitsALine);
    metadata.forEach((key, text) -> target.putIfAbsent(key, target.stringNode(text)));
    return metadata.isEmpty() ? message : set(value);
  }

  private static ObjectNode merge(ObjectNode source, ObjectNode target) {
    source.forEachEntry(
        (key, value) ->
            target.set(
                key,
                value instanceof ObjectNode nested && target.get(key) instanceof ObjectNode existing
                    ? merge(nested, existing)
                    : value));
    return target;
  }
}
