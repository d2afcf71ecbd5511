package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** Searches unvalidated JSON of any size in bounded memory. A tree can take 30 times that size. */
public final class JsonScan {

  /**
   * The value of a top-level field.
   *
   * @param text only the opening bracket of an object or array
   * @param from the offset of its first byte
   * @param to the offset after its last byte
   */
  public record Field(JsonToken token, String text, int from, int to) {}

  /** The limit does not apply to the strings that are skipped. */
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(65_536).build())
          .build();

  /** No email address, escape or field with a boolean continues after one of these. */
  private static final String SEPARATORS = ",;{}<>/";

  private static final int BLOCK_BYTES = 16 * 1024;
  private static final int MAX_PIECE_BYTES = 4 * 1024 * 1024;

  private JsonScan() {}

  /** The top-level fields with matching names. Empty unless the JSON is one well-formed object. */
  public static Optional<Map<String, Field>> fields(InputStream json, Pattern names) {
    Map<String, Field> fields = new HashMap<>();
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT
          || parser.currentTokenLocation().getByteOffset() < 0) { // not UTF-8
        return Optional.empty();
      }
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        parser.nextToken();
        if (names.matcher(name).matches()) {
          fields.put(name, field(parser));
        } else {
          parser.skipChildren();
        }
      }
      return parser.nextToken() == null ? Optional.of(fields) : Optional.empty();
    } catch (JacksonException malformed) {
      return Optional.empty();
    }
  }

  private static Field field(JsonParser parser) {
    JsonToken token = parser.currentToken();
    int from = (int) parser.currentTokenLocation().getByteOffset();
    String text = parser.getString();
    parser.skipChildren();
    return new Field(token, text, from, (int) parser.currentLocation().getByteOffset());
  }

  /** The start of a string in a top-level object, also if the JSON breaks off in it; else empty. */
  public static String startOfString(byte[] json, String object, String name, int maxLength) {
    var start =
        new StringWriter() {
          @Override
          public void write(char[] text, int offset, int length) {
            super.write(
                text, offset, Math.clamp((long) maxLength - getBuffer().length(), 0, length));
          }
        };
    try (JsonParser parser = JsonMapper.shared().createParser(json)) {
      if (advanceTo(object, parser)
          && advanceTo(name, parser)
          && parser.nextToken() == JsonToken.VALUE_STRING) {
        parser.readString(start);
      }
      return start.toString();
    } catch (JacksonException malformed) {
      return start.toString();
    }
  }

  /** Enters the next value, and returns whether it is an object with this field. */
  private static boolean advanceTo(String field, JsonParser parser) {
    String name = parser.nextToken() == JsonToken.START_OBJECT ? parser.nextName() : null;
    while (name != null && !name.equals(field)) {
      parser.nextToken();
      parser.skipChildren();
      name = parser.nextName();
    }
    return name != null;
  }

  /** Passes on the whole text, well-formed or not, in pieces that can be searched separately. */
  public static void forEachPiece(InputStream text, Consumer<String> action) {
    var piece = new ByteArrayOutputStream();
    byte[] block = new byte[BLOCK_BYTES];
    for (int length = read(text, block); length > 0; length = read(text, block)) {
      int end = length;
      while (end > 0 && SEPARATORS.indexOf(block[end - 1]) < 0) {
        end--;
      }
      piece.write(block, 0, end);
      if (end > 0 || piece.size() > MAX_PIECE_BYTES) {
        action.accept(piece.toString(UTF_8));
        piece.reset();
      }
      piece.write(block, end, length - end);
    }
    action.accept(piece.toString(UTF_8));
  }

  private static int read(InputStream text, byte[] block) {
    try {
      return text.readNBytes(block, 0, block.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
