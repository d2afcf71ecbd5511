package id.kabar.notification.content.templates;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what works in other template languages or mailers, or what an HTML editor has made of a
 * tag, and names the form that works here.
 */
final class ForeignSyntax {

  private static final String CONDITION =
      "write {{#data.paid}}…{{/data.paid}}, and {{^data.paid}}…{{/data.paid}} for the other case";
  private static final String LOOP =
      "write {{#data.lines}}{{name}}{{/data.lines}}, with {{-index}}, {{#-first}} and {{#-last}}";
  private static final String COMMENT = "write {{! a comment without tags }}";

  private record Rule(Pattern pattern, String fix) {
    Rule(String regex, String fix) {
      this(Pattern.compile(regex), fix);
    }
  }

  /** The first rule that matches all of a construct applies. */
  private static final List<Rule> RULES =
      List.of(
          new Rule("\\{\\{!--.*(?<!--)}}|\\{#.*|\\{%\\W*(end)?comment.*", COMMENT),
          new Rule("\\{\\{[!=].*", ""),
          new Rule("[%&].*", "write the tag with plain braces, which an editor has encoded"),
          new Rule(
              "(?i)(http|file|/).*",
              "the value has its own scheme, so remove the text before the tag"),
          new Rule(
              "\\{%\\W*(end)?for\\b.*|\\{\\{\\W*((each|with) |forloop\\.|@(index|first|last|key)\\b).*",
              LOOP),
          new Rule(
              "\\{%\\W*(include|render|extends)\\b.*|\\{\\{> *\\S+ +[^ }].*",
              "write {{>footer}} for a file in partials/"),
          new Rule(
              "\\{%.*|\\{\\{ *\\^ *}}|\\{\\{\\W*(else\\b|(if|unless|elseif|elsif) ).*", CONDITION),
          new Rule(
              "\\{\\{(~|- ).*|.*(~| -)}}", "remove the whitespace control, as in {{data.name}}"),
          new Rule(
              "\\{\\{.*(\\.\\./|@root).*|\\*\\|.*",
              "write the field's full name, as in {{data.name}}"),
          new Rule("\\{\\{.*\\[.*", "write {{data.lines.0.name}}"),
          new Rule(
              "\\{\\{.*([|(\"]|==|\\?|\\w +(data|this)\\.).*",
              "there are no filters or helpers: write {{#money}}{{data.due}}{{/money}}, likewise number, date and time; {{^data.name}}…{{/data.name}} for a default; or compute the value in the shop"),
          new Rule(
              "\\{\\{.*(?<!dimension|option|detail|attribute)s\\.(length|size) *}}",
              "test a list with {{#data.lines.0}}…{{/data.lines.0}}, or send its size as a field"),
          new Rule(
              "(?i)(src|background|url).*",
              "an image needs a public URL, as in src=\"https://shop.example/logo.png\""));

  private static final Pattern CONSTRUCT =
      Pattern.compile(
          "(?is)\\{\\{.*?}}|\\{%.{1,200}?%}|\\{# .{1,200}? #}|\\*\\|\\w+\\|\\*"
              + "|(?<=\\s)(src|background)\\s*=\\s*+[\"']?+(cid:[^\\s\"'>]*|(?!//)[\\w./-]+\\.(png|jpe?g|gif|svg|webp))[\"']?"
              + "|(%(25)?7B|&#123;|&#x7B;){2}.{1,200}?(%(25)?7D|&#125;|&#x7D;){2}"
              + "|(https?://|file:[^\\s\"{]{1,200}|(?<==[\"'])//?)\\{\\{[{&]? {0,9}[\\w.-]{0,200}(url|uri|link|href) {0,9}}}}?"
              + "|url\\([\"']?cid:[^)]*\\)");

  private ForeignSyntax() {}

  /** Describes the first construct of each sort, with its file and line. */
  static Collection<String> in(TemplateFile file) {
    String text = file.text();
    Map<Rule, String> found = new LinkedHashMap<>();
    Matcher construct = CONSTRUCT.matcher(text);
    while (construct.find()) {
      String written = construct.group().replace('\n', ' ');
      RULES.stream()
          .filter(rule -> rule.pattern().matcher(written).matches())
          .findFirst()
          .filter(rule -> !rule.fix().isEmpty())
          .ifPresent(
              rule ->
                  found.putIfAbsent(
                      rule,
                      file.lineAt(text, construct.start())
                          + ": "
                          + written
                          + " is not supported; "
                          + rule.fix()));
    }
    return found.values();
  }
}
