package id.kabar.notification.event;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Parses the value of a record, within limits on its size and depth. */
public final class EventJson {

  /** Kafka's default limit for a record; order-service accepts no order that comes near it. */
  public static final int MAX_BYTES = 1_048_576;

  private static final int MAX_DEPTH = 32;

  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private EventJson() {}

  public static ObjectNode parse(byte @Nullable [] value) {
    if (value == null || value.length == 0) {
      throw new UnreadableRecord("the value is empty");
    }
    if (value.length > MAX_BYTES) {
      throw new UnreadableRecord(
          "the value has more than "
              + MAX_BYTES
              + " bytes; only its first "
              + OversizedRecords.KEPT_BYTES
              + " are kept");
    }
    try {
      if (JSON.readTree(value) instanceof ObjectNode event) {
        return event;
      }
      throw new UnreadableRecord("not a JSON object");
    } catch (JacksonException e) {
      // The parser's own message would quote the content.
      var at = e.getLocation();
      throw new UnreadableRecord(
          "not a JSON object"
              + (at == null ? "" : ": line " + at.getLineNr() + ", column " + at.getColumnNr()));
    } catch (NumberFormatException e) {
      throw new UnreadableRecord("a number is out of range");
    }
  }

  /** Parses JSON that a field has as its text. */
  public static Optional<JsonNode> parseText(String text) {
    try {
      return Optional.of(JSON.readTree(text));
    } catch (JacksonException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  public static byte[] write(ObjectNode event) {
    return JSON.writeValueAsBytes(event);
  }
}
