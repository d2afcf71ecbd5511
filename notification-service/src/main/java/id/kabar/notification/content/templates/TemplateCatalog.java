package id.kabar.notification.content.templates;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All templates, validated and compiled, and the choice among them for a customer's locale. */
public final class TemplateCatalog {

  /** In an example, stands for free-form data in which templates may use any field. */
  public static final Object ANY = new Object();

  private static final ResourceBundle.Control LOOKUP =
      ResourceBundle.Control.getControl(ResourceBundle.Control.FORMAT_DEFAULT);

  private static final int MAX_LANGUAGE_CODE_LENGTH = 3;

  private final Map<String, List<EmailTemplate>> custom = new HashMap<>();
  private final Map<String, List<EmailTemplate>> standard = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final Locale defaultLanguage;

  /**
   * Compiles all templates.
   *
   * @param examples for each kind of email, a value for every variable that it offers
   * @throws InvalidTemplate for the first error
   */
  public TemplateCatalog(
      TemplateFolder shop,
      TemplateFolder builtIn,
      Map<String, Map<String, Object>> examples,
      Locale defaultLanguage) {
    this.defaultLanguage = defaultLanguage;
    BiConsumer<TemplateFolder, Map<String, List<EmailTemplate>>> compile =
        (source, target) -> {
          for (KindFolder folder : source.kindFolders()) {
            Map<String, Object> example = examples.get(folder.kind());
            if (example != null) {
              target
                  .computeIfAbsent(folder.kind(), _ -> new ArrayList<>())
                  .add(
                      new TemplateCompiler(shop, builtIn, folder.language())
                          .compile(source, folder, example));
            }
          }
        };
    compile.accept(shop, custom);
    compile.accept(builtIn, standard);
    shop.kindFolders().forEach(folder -> warnIfUnused(folder, examples.keySet()));
    examples.keySet().forEach(kind -> select(kind, null));
  }

  private void warnIfUnused(KindFolder folder, Set<String> kinds) {
    if (!kinds.contains(folder.kind())) {
      warnings.add(
          folder.location() + " is not used: the kinds of email are " + new TreeSet<>(kinds));
    } else if (folder.language().getLanguage().length() > MAX_LANGUAGE_CODE_LENGTH) {
      warnings.add(folder.location() + " is not used: its name is not a language code such as en");
    }
  }

  /** Describes folders that contain templates but are never used. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Names the shop's templates that have an empty part for the given variables of their kind. */
  public List<String> emptyFor(Map<String, Map<String, Object>> variablesByKind) {
    List<String> empty = new ArrayList<>();
    variablesByKind.forEach(
        (kind, variables) -> {
          for (EmailTemplate each : custom.getOrDefault(kind, List.of())) {
            if (Stream.of(each.subject(), each.text(), each.html())
                .anyMatch(part -> part.execute(each.context(variables)).isBlank())) {
              empty.add("A template in " + each.language().toLanguageTag() + "/" + kind);
            }
          }
        });
    return empty;
  }

  /** Returns the templates in the requested language, else the default language, else English. */
  public EmailTemplate select(String kind, @Nullable Locale requested) {
    return Stream.concat(Stream.ofNullable(requested), Stream.of(defaultLanguage, Locale.ENGLISH))
        .flatMap(
            locale ->
                closest(custom.getOrDefault(kind, List.of()), locale)
                    .or(() -> closest(standard.getOrDefault(kind, List.of()), locale))
                    .stream())
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidTemplate(
                    "The "
                        + kind
                        + " email has no templates; add subject.txt, body.txt and body.html to "
                        + defaultLanguage.getLanguage()
                        + "/"
                        + kind
                        + "/"));
  }

  /** For {@code pt-PT}: that locale, then {@code pt}, then another region such as {@code pt-BR}. */
  private Optional<EmailTemplate> closest(List<EmailTemplate> templates, Locale locale) {
    for (Locale candidate : LOOKUP.getCandidateLocales("", locale)) {
      for (EmailTemplate template : templates) {
        if (template.language().equals(candidate)) {
          return Optional.of(template);
        }
      }
    }
    return templates.stream()
        .filter(it -> it.language().getLanguage().equals(locale.getLanguage()))
        .filter(it -> it.language().getVariant().isEmpty()) // such as en_backup
        .min(
            Comparator.comparing(
                    (EmailTemplate it) -> !script(it.language()).equals(script(locale)))
                .thenComparing(it -> !it.language().equals(defaultLanguage)));
  }

  /** The JDK infers the script of Chinese from the region. */
  private static String script(Locale locale) {
    return LOOKUP.getCandidateLocales("", locale).getFirst().getScript();
  }
}
