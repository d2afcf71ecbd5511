package id.kabar.notification.content.templates;

import id.kabar.support.configuration.TemplateRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The templates in the jars. Kabar's own kinds have one set of files and one file of sentences per
 * language; this class lays them out like a shop's folder.
 */
public final class BuiltInTemplates {

  private static final String ROOT = "email/";
  private static final String KINDS = "kinds/";
  private static final String LANGUAGES = "languages/";

  private final TemplateFolder partialsAndPlugins = new TemplateFolder(new TreeMap<>());
  private final Map<String, TemplateFile> kinds = new TreeMap<>();
  private final Map<String, TemplateFile> translations = new TreeMap<>();

  /** Reads {@code email/} from every jar on the classpath. */
  public BuiltInTemplates() {
    try {
      for (Resource resource :
          new PathMatchingResourcePatternResolver().getResources("classpath*:" + ROOT + "**")) {
        String url = resource.getURL().toString();
        String path = url.substring(url.lastIndexOf("/" + ROOT) + 1 + ROOT.length());
        if (TemplateRules.isTemplate(path)
            || (path.startsWith(LANGUAGES) && path.endsWith(".properties"))) {
          add(path, resource.getContentAsByteArray());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read the built-in templates", e);
    }
  }

  private void add(String path, byte[] content) {
    var file = TemplateFile.of("classpath:" + ROOT + path, content);
    if (path.startsWith(KINDS)) {
      kinds.put(path.substring(KINDS.length()), file);
    } else if (path.startsWith(LANGUAGES)) {
      translations.put(path.substring(LANGUAGES.length()), file);
    } else {
      partialsAndPlugins.add(path, file.location(), content);
    }
  }

  public boolean hasTranslation(Locale language) {
    return translation(language).isPresent();
  }

  Optional<TemplateFile> translation(Locale language) {
    return Optional.ofNullable(translations.get(language.getLanguage() + ".properties"));
  }

  /** Returns Kabar's kinds in these languages, and everything that plugins bring. */
  TemplateFolder in(Set<Locale> languages) {
    Map<String, TemplateFile> files = new TreeMap<>();
    for (Locale language : languages) {
      kinds.forEach((path, file) -> files.put(language.toLanguageTag() + "/" + path, file));
      translation(language)
          .ifPresent(file -> files.put(language.getLanguage() + "/" + TemplateFolder.LABELS, file));
    }
    return partialsAndPlugins.over(new TemplateFolder(files));
  }
}
