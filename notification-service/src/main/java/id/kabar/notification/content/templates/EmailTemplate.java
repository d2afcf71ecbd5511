package id.kabar.notification.content.templates;

import com.samskivert.mustache.Template;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The compiled templates of one kind of email in one language.
 *
 * @param labels the translated terms that shared partials use
 */
public record EmailTemplate(
    Locale language, Map<String, String> labels, Template subject, Template text, Template html) {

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
