package id.kabar.notification.provider.mime;

import id.kabar.support.mime.RawMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A vendor's header whose value is a JSON object, such as {@code X-SMTPAPI}. */
public record JsonHeader(RawMessage message, String name) {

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

  /** Writes ASCII, with spaces at which a long value can be folded. */
  public RawMessage set(ObjectNode value) {
    String json =
        JsonMapper.shared()
            .writerWithDefaultPrettyPrinter()
            .with(JsonWriteFeature.ESCAPE_NON_ASCII)
            .writeValueAsString(value);
    return message.with(name, json.replaceAll("\\R *", " "));
  }

  /** Adds the values of a JSON object, which take precedence. */
  public RawMessage add(String json) {
    return read()
        .filter(own -> !own.isEmpty())
        .map(own -> set(merge((ObjectNode) JsonMapper.shared().readTree(json), own)))
        .orElseGet(() -> message.with(name, json));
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
