package id.kabar.notification.content.templates;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The compiled templates of one kind of email in one language.
 *
 * @param labels the translated terms that shared partials use
 * @param example the {@code example.json} of a folder kind; must not be modified
 * @param required the fields in its {@code required.txt}, such as {@code data.code}
 * @param warnings mistakes that do not keep it from loading
 */
public record EmailTemplate(
    Locale language,
    Map<String, String> labels,
    Part subject,
    Part text,
    Part html,
    @Nullable ObjectNode example,
    List<String> required,
    List<String> warnings) {

  /** The most characters that a template writes for the text and the HTML of one email. */
  public static final int MAX_CHARACTERS =
      Rendering.MAX_TEXT_CHARACTERS + Rendering.MAX_HTML_CHARACTERS;

  /** The key of an integer in the context that lowers the limits of characters and of steps. */
  public static final String LOWER_LIMIT = "-limit";

  /** The subject or a body. */
  public interface Part {
    String execute(Map<String, Object> context);
  }

  /** The name of the file that the text part comes from. */
  public String textFile() {
    return text instanceof TextFromHtml ? KindFiles.HTML : KindFiles.TEXT;
  }

  /** Adds the variables that depend only on the template's language. */
  public Map<String, Object> context(Map<String, Object> variables) {
    return context(variables, language, labels);
  }

  static Map<String, Object> context(
      Map<String, Object> variables, Locale language, Map<String, String> labels) {
    Map<String, Object> context = new HashMap<>(variables);
    context.put("language", language.toLanguageTag());
    context.put("label", labels);
    TextDirection.addVariables(language, context);
    return context;
  }
}
