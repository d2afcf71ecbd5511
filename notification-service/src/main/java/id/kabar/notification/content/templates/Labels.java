package id.kabar.notification.content.templates;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;
import org.springframework.web.util.HtmlUtils;

/**
 * The {@code labels.properties} of one language. A key with a dot is a sentence, which may have
 * tags and is inserted into a template's source. Any other key is a term, which is a plain value.
 */
final class Labels {

  private static final String PREFIX = "label.";

  /** The part of a template that {@link #useOf} and {@link #unescapedUseOf} can match. */
  static final Pattern ANY_USE = Pattern.compile("[{&\\h]{0,9}label\\.[\\w.-]+\\s*\\S");

  private static final Pattern SINGLE_BRACES = Pattern.compile("(?<!\\{)\\{[\\w.]+}(?!})");

  /** A sentence has no markup, so these variables bring their own. */
  private static final Map<String, String> IN_HTML =
      Map.of(
          "customerName",
          "{{#withDirection}}{{customerName}}{{/withDirection}}",
          "name",
          "{{#withDirection}}{{name}}{{/withDirection}}",
          "shop.supportEmail",
          "<a class=\"muted\" href=\"mailto:{{shop.supportEmail}}\" style=\"color:#5b6472\">{{shop.supportEmail}}</a>");

  private final Map<String, String> terms = new HashMap<>();
  private final Map<String, Sentence> sentences = new HashMap<>();

  // Every kind includes the same partials. Some are compiled only when an email is rendered.
  private final Map<TemplateFile, TemplateFile> expanded = new ConcurrentHashMap<>();
  private final Map<TemplateFile, TemplateFile> forValidation = new HashMap<>();
  private final Map<String, TemplateFile> partials = new HashMap<>();

  private record Sentence(String key, String text, TemplateFile file) {

    /** Returns it on the line that it has in its file, so that an error names that line. */
    TemplateFile asPartial() {
      String all = file.text();
      Matcher line = Pattern.compile("(?m)^\\h*" + Pattern.quote(key) + "[\\h=:]").matcher(all);
      int start = line.find() ? line.start() : 0;
      Matcher braces = SINGLE_BRACES.matcher(text);
      if (braces.find()) {
        throw file.invalidAt(
            all, start, "write " + braces.group() + " as {" + braces.group() + "}");
      }
      if (text.isEmpty() && key.endsWith(".subject")) {
        throw file.invalidAt(all, start, "a subject must not be empty");
      }
      return file.withText(
          "\n".repeat(StringUtils.countOccurrencesOf(all.substring(0, start), "\n")) + text);
    }

    String asHtml() {
      return rewrite(
          file.withText(text),
          words -> HtmlUtils.htmlEscape(words, "UTF-8").replace("\n", "<br>"),
          tag -> Optional.ofNullable(IN_HTML.get(tag.name())));
    }
  }

  /**
   * A later file overrides the keys of an earlier one.
   *
   * @param english supplies the keys that no file has
   */
  Labels(TemplateFile english, List<TemplateFile> builtIn, List<TemplateFile> shop) {
    shop.reversed().forEach(this::addMissing);
    String own = terms.containsKey("difference") ? null : terms.remove("rounding");
    builtIn.reversed().forEach(this::addMissing);
    addMissing(english);
    // The labels of version 0.3.0 have one term for both.
    if (own != null && !own.equals(terms.get("rounding"))) {
      terms.putAll(Map.of("rounding", own, "difference", own));
    }
  }

  private void addMissing(TemplateFile file) {
    LabelFragments.complete(file.properties())
        .forEach(
            (key, text) -> {
              if (isSentence(key)) {
                sentences.putIfAbsent(PREFIX + key, new Sentence(key, text, file));
              } else {
                terms.putIfAbsent(key, text);
              }
            });
  }

  static boolean isSentence(String key) {
    return key.contains(".");
  }

  Map<String, String> terms() {
    return Map.copyOf(terms);
  }

  /** Finds the use of a key in a template. */
  static Pattern useOf(String key) {
    return Pattern.compile(Pattern.quote(PREFIX + key) + "\\s*[^\\w.\\s-]");
  }

  static Pattern unescapedUseOf(String key) {
    return Pattern.compile("\\{\\{\\s*[{&]\\s*" + useOf(key));
  }

  /** Returns the template with its sentences written out. */
  TemplateFile expand(TemplateFile template) {
    boolean html = StringUtils.endsWithIgnoreCase(template.location(), ".html");
    return expanded.computeIfAbsent(
        template, file -> withSentences(file, html ? Sentence::asHtml : Sentence::text));
  }

  /** For validation: returns the template with each sentence as a {@link #partial}. */
  TemplateFile withPartials(TemplateFile template) {
    return forValidation.computeIfAbsent(
        template, file -> withSentences(file, sentence -> "{{>" + PREFIX + sentence.key() + "}}"));
  }

  Optional<TemplateFile> partial(String name) {
    return Optional.ofNullable(sentences.get(name))
        .map(sentence -> partials.computeIfAbsent(name, _ -> sentence.asPartial()));
  }

  private TemplateFile withSentences(TemplateFile template, Function<Sentence, String> source) {
    if (StringUtils.endsWithIgnoreCase(template.location(), ".properties") // sentences do not nest
        || !template.text().contains(PREFIX)) {
      return template;
    }
    return template.withText(
        rewrite(
            template,
            words -> words,
            tag ->
                Optional.ofNullable(sentences.get(tag.name()))
                    .map(source)
                    .map(Labels::withSafeEnd)));
  }

  /** Other delimiters keep a final brace from merging with a tag after the sentence. */
  private static String withSafeEnd(String source) {
    return source.replaceFirst("\\{\\z", "{{=| |=}}{|={{ }}=|");
  }

  private static String rewrite(
      TemplateFile file, UnaryOperator<String> words, Function<Tag, Optional<String>> variables) {
    String text = file.text();
    var source = new StringBuilder();
    int position = 0;
    for (Tag tag : Tag.scan(file)) {
      String original = text.substring(tag.start(), tag.end());
      boolean variable = tag.type() == Tag.VARIABLE && tag.open().equals("{{");
      source.append(words.apply(text.substring(position, tag.start())));
      source.append(variable ? variables.apply(tag).orElse(original) : original);
      position = tag.end();
    }
    return source.append(words.apply(text.substring(position))).toString();
  }
}
