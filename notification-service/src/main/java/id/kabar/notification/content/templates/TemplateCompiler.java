package id.kabar.notification.content.templates;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compiles templates of one language, with the shop's partials and labels before the built-in. */
final class TemplateCompiler {

  private static final Values VALUES = new Values();

  private final TemplateFolder shop;
  private final TemplateFolder builtIn;
  private final Locale language;

  TemplateCompiler(TemplateFolder shop, TemplateFolder builtIn, Locale language) {
    this.shop = shop;
    this.builtIn = builtIn;
    this.language = language;
  }

  EmailTemplate compile(TemplateFolder source, KindFolder folder, Map<String, Object> example) {
    Map<String, String> labels = labels();
    Map<String, Object> context = EmailTemplate.context(example, language, labels);
    Function<String, TemplateFile> files =
        name ->
            source
                .file(folder.path() + name)
                .orElseThrow(() -> new InvalidTemplate(folder.location() + name + " is missing"));
    return new EmailTemplate(
        language,
        labels,
        compilePart(files.apply("subject.txt"), ".txt", context),
        compilePart(files.apply("body.txt"), ".txt", context),
        compilePart(files.apply("body.html"), ".html", context));
  }

  private Template compilePart(TemplateFile file, String extension, Map<String, Object> example) {
    boolean html = extension.equals(".html");
    new TemplateValidator(name -> partial(name, extension))
        .validate(file, new Scope(example, null));
    try {
      Template template =
          Mustache.compiler()
              .escapeHTML(html)
              .defaultValue("") // for fields of data; all other names are validated
              .withCollector(VALUES)
              .withFormatter(VALUES)
              .withLoader(
                  name ->
                      new StringReader(
                          Links.escapeIn(partial(name, extension).orElseThrow(), html)))
              .compile(Links.escapeIn(file, html));
      boolean blank = template.execute(example).isBlank();
      if (blank && Tag.scan(file).stream().noneMatch(tag -> tag.type() == Tag.VARIABLE)) {
        throw file.invalidAt("", 0, "the template is empty");
      }
      return template;
    } catch (MustacheException e) {
      throw new InvalidTemplate(file.location() + ": " + e.getMessage());
    }
  }

  /** Accepts {@code footer}, {@code footer.html} and {@code partials/footer}. */
  private Optional<TemplateFile> partial(String name, String extension) {
    String folder = TemplateFolder.PARTIALS + "/";
    String file = name.toLowerCase(Locale.ROOT).replace(folder, "");
    return candidates(folder + (file.endsWith(extension) ? file : file + extension)).findFirst();
  }

  private Map<String, String> labels() {
    Map<String, String> labels = new HashMap<>();
    for (TemplateFile file : candidates(TemplateFolder.LABELS).toList()) {
      var properties = new Properties();
      try {
        properties.load(new StringReader(file.text()));
      } catch (IOException | IllegalArgumentException e) {
        throw new InvalidTemplate(file.location() + ": " + e.getMessage());
      }
      properties.forEach(
          (name, value) -> labels.putIfAbsent(name.toString(), unquoted(value.toString().strip())));
    }
    return Map.copyOf(labels);
  }

  private static String unquoted(String value) {
    return value.replaceFirst("^\"([^\"]*)\"$", "$1");
  }

  private Stream<TemplateFile> candidates(String path) {
    return Stream.of(
            shop.file(language.toLanguageTag() + "/" + path),
            shop.file(language.getLanguage() + "/" + path),
            shop.file(path),
            builtIn.file(language.getLanguage() + "/" + path),
            builtIn.file(path),
            builtIn.file("en/" + path))
        .flatMap(Optional::stream);
  }
}
