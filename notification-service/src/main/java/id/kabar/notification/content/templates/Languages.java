package id.kabar.notification.content.templates;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes language folders, and chooses among them for a recipient's locale. */
record Languages(Locale defaultLanguage) {

  private static final ResourceBundle.Control LOOKUP =
      ResourceBundle.Control.getControl(ResourceBundle.Control.FORMAT_DEFAULT);

  /** A code, then optionally a script, and a region with its variant. */
  private static final Pattern TAG =
      Pattern.compile("[a-z]{2,3}(-[a-z]{4})?(-([a-z]{2}|\\d{3})(-[a-z0-9]{4,8})?)?");

  private static final int MAX_CODE_LENGTH = 3;

  static Locale parse(String folder) {
    return Locale.forLanguageTag(folder.replace('_', '-'));
  }

  /** Distinguishes a language such as {@code pt_br} from a kind such as {@code no-show}. */
  static boolean isLanguage(String folder) {
    Locale locale = parse(folder);
    if (!TemplateCatalog.isKindName(folder)) { // such as de_DE.UTF-8
      return isKnown(locale);
    }
    return TAG.matcher(folder.replace('_', '-')).matches()
        && isKnown(locale)
        && (locale.getScript().isEmpty()
            || !locale.getDisplayScript(Locale.ENGLISH).equals(locale.getScript()));
  }

  /** A folder that contains kinds may also have a code that the JDK does not know, or a variant. */
  static boolean mayBeLanguage(String folder) {
    Locale locale = parse(folder);
    return !locale.getLanguage().isEmpty()
        && locale.getLanguage().length() <= MAX_CODE_LENGTH
        && (isKnown(locale) || locale.getVariant().isEmpty());
  }

  private static boolean isKnown(Locale locale) {
    return !locale.getDisplayLanguage(Locale.ENGLISH).equals(locale.getLanguage());
  }

  /** The requested language, the default language, English. */
  Stream<Locale> preferred(@Nullable Locale requested) {
    return Stream.concat(Stream.ofNullable(requested), Stream.of(defaultLanguage, Locale.ENGLISH));
  }

  /** For {@code pt-PT}: that locale, then {@code pt}, then another region such as {@code pt-BR}. */
  Optional<Locale> closest(Collection<Locale> available, Locale locale) {
    return LOOKUP.getCandidateLocales("", locale).stream()
        .filter(it -> !it.equals(Locale.ROOT) && available.contains(it))
        .findFirst()
        .or(
            () ->
                available.stream()
                    .filter(it -> it.getLanguage().equals(locale.getLanguage()))
                    .filter(it -> it.getVariant().isEmpty()) // such as en_backup
                    .min(
                        Comparator.comparing((Locale it) -> !script(it).equals(script(locale)))
                            .thenComparing(it -> !it.equals(defaultLanguage))));
  }

  /** The JDK infers the script of Chinese from the region. */
  private static String script(Locale locale) {
    return LOOKUP.getCandidateLocales("", locale).getFirst().getScript();
  }
}
