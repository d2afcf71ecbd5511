package id.kabar.notification.content.templates;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One file, decoded only when a template uses it.
 *
 * @param location the name of the file in error messages
 * @param language the language of its folder; empty for a partial that all languages share
 * @param error why it cannot be used, which concerns only the templates that use it
 */
record TemplateFile(String location, String language, ByteBuffer bytes, @Nullable String error) {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  /** For these languages, the encoding that Windows calls "ANSI" is Windows-1252. */
  private static final Set<String> WINDOWS_1252 =
      Set.of(
          "af", "ca", "da", "de", "en", "es", "eu", "fi", "fil", "fr", "gl", "id", "is", "it", "jv",
          "ms", "nb", "nl", "nn", "no", "pt", "su", "sv", "sw");

  private static final char BYTE_ORDER_MARK = 0xFEFF;

  /** {@code copy} appends it on Windows. */
  private static final char END_OF_FILE = 0x1A;

  static TemplateFile unusable(String location, String error) {
    return new TemplateFile(location, "", ByteBuffer.allocate(0), error);
  }

  TemplateFile withText(String text) {
    return new TemplateFile(location, language, ByteBuffer.wrap(text.getBytes(UTF_8)), null);
  }

  ObjectNode json() {
    try {
      if (JSON.readTree(text()) instanceof ObjectNode object) {
        return object;
      }
      throw invalidAt("", 0, "expected a JSON object, such as {\"store\": \"Bandung\"}");
    } catch (JacksonException e) {
      String cause =
          String.valueOf(e.getOriginalMessage()).split(": ", 2)[0]; // omits Jackson's advice
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
      throw new InvalidTemplate(location + ", line " + line + ": invalid JSON: " + cause);
    }
  }

  Map<String, String> properties() {
    Map<String, String> values = new TreeMap<>();
    Property.in(this).forEach(each -> values.put(each.key(), each.value()));
    return values;
  }

  /** Returns the content with Unix line endings. */
  String text() {
    if (error != null) {
      throw new InvalidTemplate(error);
    }
    // Without regular expressions in the usual case: every template reads its partials again.
    String text = StringUtils.trimLeadingCharacter(decode(), BYTE_ORDER_MARK);
    text = StringUtils.trimTrailingCharacter(text, END_OF_FILE);
    if (text.indexOf('\r') >= 0) {
      text = text.replaceAll("\r*\n|\r", "\n");
    }
    if (text.indexOf(0) >= 0) {
      throw notUtf8(text, text.indexOf(0));
    }
    return text;
  }

  private String decode() {
    if (bytes.limit() >= 2 && (bytes.getChar(0) == BYTE_ORDER_MARK || bytes.getChar(0) == 0xFFFE)) {
      return UTF_16.decode(bytes.duplicate()).toString();
    }
    String lenient = new String(bytes.array(), bytes.arrayOffset(), bytes.limit(), UTF_8);
    if (lenient.indexOf(0xFFFD) < 0) { // nothing is malformed; much cheaper than a decoder
      return lenient;
    }
    CharBuffer decoded = CharBuffer.allocate(bytes.limit());
    boolean malformed = UTF_8.newDecoder().decode(bytes.duplicate(), decoded, true).isError();
    String valid = decoded.flip().toString();
    if (!malformed) {
      return valid;
    }
    // Valid multi-byte sequences beside invalid ones mean mixed encodings.
    boolean mixed = lenient.chars().anyMatch(c -> c > 0x7F && c != 0xFFFD);
    if (mixed || !WINDOWS_1252.contains(language)) {
      throw notUtf8(valid, valid.length());
    }
    return Charset.forName("windows-1252").decode(bytes.duplicate()).toString();
  }

  private InvalidTemplate notUtf8(String text, int offset) {
    return invalidAt(text, offset, "unknown character encoding; save the file as UTF-8");
  }

  InvalidTemplate invalidAt(String text, int offset, String problem) {
    return new InvalidTemplate(lineAt(text, offset) + ": " + problem);
  }

  String lineAt(String text, int offset) {
    return location + ", line " + (1 + text.chars().limit(offset).filter(c -> c == '\n').count());
  }
}
