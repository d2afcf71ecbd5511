package id.kabar.notification.content.templates;

import id.kabar.support.configuration.TemplateRules;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One file of text.
 *
 * @param location the name of the file in error messages
 * @param content null if the file is in an encoding that Kabar does not read
 * @param error why it cannot be used, which concerns only the templates that use it
 */
record TemplateFile(String location, @Nullable String content, @Nullable String error) {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private static final char BYTE_ORDER_MARK = 0xFEFF;

  /** {@code copy} appends it on Windows. */
  private static final char END_OF_FILE = 0x1A;

  static TemplateFile of(String location, byte[] content) {
    return new TemplateFile(location, TemplateRules.decode(content).orElse(null), null);
  }

  static TemplateFile unusable(String location, String error) {
    return new TemplateFile(location, "", error);
  }

  TemplateFile withText(String text) {
    return new TemplateFile(location, text, null);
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
    if (content == null) {
      throw new InvalidTemplate.Undecodable(location);
    }
    // Without regular expressions in the usual case: every template reads its partials again.
    String text = StringUtils.trimLeadingCharacter(content, BYTE_ORDER_MARK);
    text = StringUtils.trimTrailingCharacter(text, END_OF_FILE);
    if (text.indexOf('\r') >= 0) {
      text = text.replaceAll("\r*\n|\r", "\n");
    }
    return text;
  }

  InvalidTemplate invalidAt(String text, int offset, String problem) {
    return new InvalidTemplate(lineAt(text, offset) + ": " + problem);
  }

  String lineAt(String text, int offset) {
    return location + ", line " + (1 + text.chars().limit(offset).filter(c -> c == '\n').count());
  }
}
