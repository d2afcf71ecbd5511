package id.kabar.notification.content.templates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * All templates, validated and compiled, and the choice among them for a recipient's locale. An
 * invalid folder keeps its previous templates and does not affect the others.
 */
public final class TemplateCatalog {

  /** In an example, stands for free-form data in which templates may use any field. */
  public static final Object ANY = new Object();

  private static final Pattern KIND_NAME =
      Pattern.compile("(?!(partials|attachments)$)[a-z0-9][a-z0-9_-]{0,63}");

  /**
   * A value for every variable that a kind offers.
   *
   * @param ofClasses for each kind that has a class
   * @param ofFolder for a folder kind, given its {@code example.json} if it has one
   */
  public record Variables(
      Map<String, Map<String, Object>> ofClasses,
      Function<@Nullable ObjectNode, Map<String, Object>> ofFolder) {}

  /** By kind and language. */
  private final Map<String, Map<Locale, EmailTemplate>> custom = new HashMap<>();

  private final Map<String, Map<Locale, EmailTemplate>> standard = new HashMap<>();

  /** The shop's templates of a kind and the built-in ones; both may have the same language. */
  public List<EmailTemplate> inAllLanguages(String kind) {
    return Stream.of(custom, standard)
        .flatMap(source -> source.getOrDefault(kind, Map.of()).values().stream())
        .toList();
  }

  /** The first error of each kind. */
  private final Map<String, String> errors = new TreeMap<>();

  /** By kind and language, the error of an undecodable folder without previous templates. */
  private final Map<String, Map<Locale, String>> undecodable = new HashMap<>();

  private final Set<String> incomplete = new TreeSet<>();
  private final List<String> warnings = new ArrayList<>();
  private final TemplateFolder shop;
  private final TemplateFolder builtIn;
  private final Translations translations;
  private final Variables variables;
  private final Languages languages;

  /**
   * Compiles all templates.
   *
   * @param listed the built-in languages that the shop wants
   * @param previous supplies the templates of the folders that are invalid now
   */
  public TemplateCatalog(
      TemplateFolder shop,
      BuiltInTemplates jars,
      Variables variables,
      Locale defaultLanguage,
      List<Locale> listed,
      @Nullable TemplateCatalog previous) {
    this.shop = shop;
    this.translations =
        new Translations(shop, jars, listed, previous == null ? null : previous.translations);
    this.builtIn = translations.builtIn();
    this.variables = variables;
    this.languages = new Languages(defaultLanguage);
    warnings.addAll(shop.warnings());
    compileAll(shop, custom, previous == null ? Map.of() : previous.custom);
    compileAll(builtIn, standard, previous == null ? Map.of() : previous.standard);
    warnings.addAll(translations.warnings());
    for (String kind : variables.ofClasses().keySet()) {
      if (select(kind, null).isEmpty()) {
        errors.putIfAbsent(
            kind,
            "The "
                + kind
                + " email has no templates; add subject.txt and body.txt to "
                + defaultLanguage.getLanguage()
                + "/"
                + kind
                + "/");
        if (previous != null && previous.custom.containsKey(kind)) {
          custom.put(kind, previous.custom.get(kind));
        }
      }
    }
  }

  /** Returns whether order-service accepts this name as the kind of a requested email. */
  public static boolean isKindName(String text) {
    return KIND_NAME.matcher(text).matches();
  }

  private void compileAll(
      TemplateFolder source,
      Map<String, Map<Locale, EmailTemplate>> target,
      Map<String, Map<Locale, EmailTemplate>> previous) {
    for (KindFolder folder : source.kindFolders()) {
      // Any jar may have a folder named email, so only the shop defines folder kinds.
      boolean defined = source.equals(shop) || variables.ofClasses().containsKey(folder.kind());
      if (defined && isUsable(folder)) {
        EmailTemplate template;
        try {
          template = compile(source, folder);
          warnings.addAll(template.warnings());
        } catch (RuntimeException e) { // whatever a file contains, the other kinds must load
          errors.putIfAbsent(
              folder.kind(),
              e instanceof InvalidTemplate
                  ? String.valueOf(e.getMessage())
                  : folder.location() + ": " + e);
          template = previous.getOrDefault(folder.kind(), Map.of()).get(folder.language());
          if (template == null && e instanceof InvalidTemplate.Undecodable) {
            undecodable
                .computeIfAbsent(folder.kind(), _ -> new HashMap<>())
                .putIfAbsent(languageOf(folder), String.valueOf(e.getMessage()));
          }
        }
        if (template == null) {
          incomplete.add(folder.kind());
        } else {
          target
              .computeIfAbsent(folder.kind(), _ -> new LinkedHashMap<>())
              .put(folder.language(), template);
        }
      }
    }
  }

  private boolean isUsable(KindFolder folder) {
    boolean hasClass = variables.ofClasses().containsKey(folder.kind());
    if (hasClass && !folder.hasLanguage()) {
      warnings.add(
          "The templates in "
              + folder.location()
              + " are not used: they belong in a language folder, such as "
              + languages.defaultLanguage().getLanguage()
              + "/"
              + folder.kind()
              + "/");
      return false;
    }
    if (!hasClass && !isKindName(folder.kind())) {
      warnings.add(
          folder.location() + " is not used: the name of a kind has only a-z, 0-9, - and _");
      return false;
    }
    return true;
  }

  private EmailTemplate compile(TemplateFolder source, KindFolder folder) {
    KindFiles files = KindFiles.of(folder, source, builtIn);
    if (!files.inEnglish().isEmpty()) {
      warnings.add(
          folder.location()
              + " has no "
              + String.join(" and no ", files.inEnglish())
              + ", so its emails are partly in English");
    }
    Map<String, Object> ofClass = variables.ofClasses().get(folder.kind());
    ObjectNode example =
        ofClass == null ? source.example(folder).map(TemplateFile::json).orElse(null) : null;
    return new TemplateCompiler(shop, translations, languageOf(folder), ofClass == null)
        .compile(files, ofClass == null ? variables.ofFolder().apply(example) : ofClass, example);
  }

  private Locale languageOf(KindFolder folder) {
    return folder.hasLanguage() ? folder.language() : languages.defaultLanguage();
  }

  /** The content of each built-in file in the languages in use, by its path in a shop's folder. */
  public Map<String, String> builtInSources() {
    return builtIn.sources();
  }

  /** Whether any kind has templates in this language. */
  public boolean hasLanguage(Locale language) {
    return Stream.of(custom, standard)
        .flatMap(source -> source.values().stream())
        .anyMatch(templates -> languages.closest(templates.keySet(), language).isPresent());
  }

  /** The kinds that have templates. */
  public Set<String> kinds() {
    Set<String> kinds = new TreeSet<>(standard.keySet());
    kinds.addAll(custom.keySet());
    kinds.removeIf(kind -> select(kind, null).isEmpty());
    return kinds;
  }

  /** The first error of each kind that has an invalid folder. */
  public Map<String, String> errors() {
    return new TreeMap<>(errors);
  }

  /** The kinds that have an invalid folder without previous templates. */
  public Set<String> incompleteKinds() {
    return new TreeSet<>(incomplete);
  }

  /** The kinds of which a language may have an {@link #encodingError}. */
  public Set<String> undecodableKinds() {
    return Set.copyOf(undecodable.keySet());
  }

  /** Returns why an email must wait, where {@link #select} would pass over its language. */
  public Optional<String> encodingError(String kind, @Nullable Locale requested) {
    Map<Locale, String> failed = undecodable.getOrDefault(kind, Map.of());
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    List<Locale> usable = inAllLanguages(kind).stream().map(EmailTemplate::language).toList();
    List<Locale> all = Stream.concat(usable.stream(), failed.keySet().stream()).toList();
    return languages
        .preferred(requested)
        .flatMap(locale -> languages.closest(all, locale).stream())
        .findFirst()
        .filter(language -> !usable.contains(language))
        .map(failed::get);
  }

  /** Describes folders that are never used, or not as their author may expect. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** Names the shop's templates that have an empty part for the given variables of their kind. */
  public List<String> emptyFor(Map<String, Map<String, Object>> variablesByKind) {
    List<String> empty = new ArrayList<>();
    variablesByKind.forEach(
        (kind, given) -> {
          for (EmailTemplate each : custom.getOrDefault(kind, Map.of()).values()) {
            if (Stream.of(each.subject(), each.text(), each.html())
                .anyMatch(part -> part.execute(each.context(given)).isBlank())) {
              empty.add("A template in " + each.language().toLanguageTag() + "/" + kind);
            }
          }
        });
    return empty;
  }

  /**
   * Returns the templates in the requested language, else the default language, else English, else
   * those without a language, else any.
   */
  public Optional<EmailTemplate> select(String kind, @Nullable Locale requested) {
    List<Map<Locale, EmailTemplate>> sources =
        List.of(custom.getOrDefault(kind, Map.of()), standard.getOrDefault(kind, Map.of()));
    return languages
        .preferred(requested)
        .flatMap(locale -> sources.stream().flatMap(source -> closest(source, locale).stream()))
        .findFirst()
        .or(
            () ->
                sources.stream()
                    .flatMap(source -> source.values().stream())
                    .filter(template -> template.language().getVariant().isEmpty())
                    .findFirst());
  }

  /** Templates without a language folder count as the default language. */
  private Optional<EmailTemplate> closest(Map<Locale, EmailTemplate> templates, Locale locale) {
    return languages
        .closest(templates.keySet(), locale)
        .map(templates::get)
        .or(
            () ->
                Optional.ofNullable(templates.get(Locale.ROOT))
                    .filter(it -> it.language().getLanguage().equals(locale.getLanguage())));
  }
}
