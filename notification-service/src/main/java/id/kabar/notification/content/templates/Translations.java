package id.kabar.notification.content.templates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The languages of the built-in kinds, and their labels: English, those that the shop lists, and
 * those in which its folder has a built-in sentence. No other translation affects any email.
 */
final class Translations {

  private final TemplateFolder shop;
  private final BuiltInTemplates jars;
  private final TemplateFolder builtIn;
  private final Set<String> builtInKeys;
  private final Set<Locale> languages = new HashSet<>(Set.of(Locale.ENGLISH));
  private final Map<TemplateFile, List<String>> mistakes = new LinkedHashMap<>();
  private final Map<Locale, Labels> labels = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();

  /**
   * Finds the languages.
   *
   * @param previous keeps a language whose file is unreadable now
   */
  Translations(
      TemplateFolder shop,
      BuiltInTemplates jars,
      List<Locale> listed,
      @Nullable Translations previous) {
    this.shop = shop;
    this.jars = jars;
    this.builtInKeys = jars.translation(Locale.ENGLISH).orElseThrow().properties().keySet();
    listed.stream()
        .filter(jars::hasTranslation)
        .forEach(each -> languages.add(Locale.of(each.getLanguage())));
    for (Locale language : shop.languagesWithLabels()) {
      try {
        addIfTranslated(language);
      } catch (InvalidTemplate e) {
        warnings.add(String.valueOf(e.getMessage()));
        if (e instanceof InvalidTemplate.Undecodable
            || (previous != null && previous.languages.contains(language))) {
          languages.add(language);
        }
      }
    }
    this.builtIn = jars.in(languages);
  }

  private void addIfTranslated(Locale language) {
    List<TemplateFile> files = shop.labels(language);
    Set<String> missing = new TreeSet<>(builtInKeys);
    for (TemplateFile file : files) {
      Map<String, String> own = file.properties();
      mistakes.computeIfAbsent(file, _ -> LabelMistakes.in(file, this::isUsed, shop));
      missing.removeAll(LabelFragments.complete(own).keySet());
      if (own.keySet().stream().filter(Labels::isSentence).anyMatch(builtInKeys::contains)) {
        languages.add(language);
      }
    }
    if (languages.contains(language) && !jars.hasTranslation(language) && !missing.isEmpty()) {
      warnings.add(
          files.getLast().location()
              + " lacks these keys, which stay in English: "
              + String.join(", ", missing));
    }
  }

  private boolean isUsed(String key) {
    return builtInKeys.contains(key)
        || LabelFragments.isTerm(key)
        || shop.contains(Labels.useOf(key))
        || jars.in(Set.of()).contains(Labels.useOf(key));
  }

  /** The built-in templates in these languages. */
  TemplateFolder builtIn() {
    return builtIn;
  }

  Labels labels(Locale language) {
    return labels.computeIfAbsent(
        language,
        _ ->
            new Labels(
                jars.translation(Locale.ENGLISH).orElseThrow(),
                builtIn.labels(language),
                shop.labels(language)));
  }

  /** Describes the mistakes in the shop's labels for one language. */
  List<String> mistakes(Locale language) {
    return shop.labels(language).stream()
        .flatMap(file -> mistakes.getOrDefault(file, List.of()).stream())
        .toList();
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    mistakes.values().forEach(all::addAll);
    return all;
  }
}
