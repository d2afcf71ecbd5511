package id.kabar.notification.content.templates;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the labels of a shop that load, but do not do what their author meant. */
final class LabelMistakes {

  private static final Pattern HTML =
      Pattern.compile("(?i)</?[a-z][a-z0-9]*(\\s[^<>]*)?/?>|<a\\s+href|&(#\\w+|[a-z]{2,8});");

  /** Of ICU's MessageFormat, and of printf. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\s*[\\w.]+\\s*,\\s*[a-z]+\\s*[,}]|(?<!\\d)%(\\d\\$)?[sd]\\b");

  private LabelMistakes() {}

  /** Describes each with its file and line. */
  static List<String> in(TemplateFile file, Predicate<String> isUsed, TemplateFolder shop) {
    return Property.in(file).stream()
        .flatMap(each -> each.warning(mistake(each.key(), each.value(), isUsed, shop)).stream())
        .toList();
  }

  private static @Nullable String mistake(
      String key, String text, Predicate<String> isUsed, TemplateFolder shop) {
    if (!isUsed.test(key)) {
      return "ignoring " + key + ", which no template uses; check its spelling";
    }
    if (HTML.matcher(text).find() && !shop.contains(Labels.unescapedUseOf(key))) {
      return "HTML is mailed as typed; put it into a template or a partial";
    }
    if (PLACEHOLDER.matcher(text).find()) {
      return "this placeholder is mailed as typed; use a variable such as {{orderNumber}}";
    }
    if (!Labels.isSentence(key) && !key.equals("copyOf") && text.contains("{{")) {
      return "the tag is mailed as typed; only a key with a dot may have variables";
    }
    return text.endsWith("{") ? "the text ends in {, which is mailed as typed" : null;
  }
}
