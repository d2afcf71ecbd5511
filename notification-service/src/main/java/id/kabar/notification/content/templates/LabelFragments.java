package id.kabar.notification.content.templates;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Version 0.3.0 built five sentences from terms such as {@code why}. A shop's labels may still
 * define these terms, and its partials may still use them, so each form is derived from the other.
 */
final class LabelFragments {

  /** The sentence {@code key} was the term, followed by the rest. */
  private record Fragment(String key, String term, String rest) {}

  private static final String REASON = "footer.reason";
  private static final String AT_SHOP = "atShop";

  private static final List<Fragment> FRAGMENTS =
      List.of(
          new Fragment("customer.greeting", "greeting", " {{customerName}},"),
          new Fragment("footer.questions", "questions", " {{shop.supportEmail}}"),
          new Fragment(
              REASON, "why", "{{#shop.name}} {{label.atShop}} {{shop.name}}{{/shop.name}}."),
          new Fragment("totals.includedTax", "taxIncluded", " {{taxAmount}}"),
          new Fragment("totals.included", "includes", " {{name}}: {{amount}}"));

  /** Sections, everything from the first variable on, and the final period. */
  private static final Pattern NOT_IN_TERM =
      Pattern.compile("(?s)\\{\\{#.*?\\{\\{/.*?}}|\\{\\{.*|[.。]$");

  private static final Pattern BEFORE_SHOP =
      Pattern.compile("}} ([^{]+) \\{\\{shop.name}}\\{\\{/shop.name}}\\.$");

  private LabelFragments() {}

  static boolean isTerm(String key) {
    return key.equals(AT_SHOP) || FRAGMENTS.stream().anyMatch(each -> each.term().equals(key));
  }

  /** Returns the labels of one file in both forms. */
  static Map<String, String> complete(Map<String, String> given) {
    Map<String, String> all = new HashMap<>(given);
    for (Fragment each : FRAGMENTS) {
      String sentence = given.get(each.key());
      if (sentence != null) {
        all.putIfAbsent(each.term(), NOT_IN_TERM.matcher(sentence).replaceAll("").strip());
      } else if (given.containsKey(each.term())
          || (each.key().equals(REASON) && given.containsKey(AT_SHOP))) {
        all.put(each.key(), "{{label." + each.term() + "}}" + each.rest());
      }
    }
    if (given.containsKey(REASON)) {
      Matcher words = BEFORE_SHOP.matcher(given.get(REASON));
      all.putIfAbsent(AT_SHOP, words.find() ? words.group(1) : "–");
    }
    return all;
  }
}
