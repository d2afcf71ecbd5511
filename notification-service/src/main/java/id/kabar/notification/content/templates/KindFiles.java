package id.kabar.notification.content.templates;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that make up one kind's email in one language.
 *
 * @param text null if it is derived from the HTML
 * @param html null if the text is shown in the layout
 * @param inEnglish the files that were taken from English because the language has none
 */
record KindFiles(
    TemplateFile subject,
    @Nullable TemplateFile text,
    @Nullable TemplateFile html,
    @Nullable TemplateFile required,
    List<String> inEnglish) {

  static final String SUBJECT = "subject.txt";
  static final String TEXT = "body.txt";
  static final String HTML = "body.html";

  /**
   * Takes each file from the folder, else from its language without the region, else from the
   * built-in templates in that language. A kind with built-in templates then falls back to English,
   * except for the HTML part of a translated text.
   *
   * @throws InvalidTemplate if the subject or both bodies are missing
   */
  static KindFiles of(KindFolder folder, TemplateFolder source, TemplateFolder builtIn) {
    var own = new Lookup(folder.language(), folder.kind(), source, builtIn);
    var english = new Lookup(Locale.ENGLISH, folder.kind(), source, builtIn);
    boolean hasEnglish = builtIn.file("en/" + folder.kind() + "/" + TEXT).isPresent();
    List<String> inEnglish =
        Stream.of(SUBJECT, TEXT, HTML)
            .filter(name -> hasEnglish && own.find(name).isEmpty())
            .filter(name -> !name.equals(HTML) || own.find(TEXT).isEmpty())
            .toList();
    Lookup subject = inEnglish.contains(SUBJECT) ? english : own;
    Lookup text = inEnglish.contains(TEXT) ? english : own;
    Lookup html = inEnglish.contains(HTML) ? english : own;
    return new KindFiles(
        subject.find(SUBJECT).orElseThrow(() -> missing(folder, SUBJECT)),
        html.find(HTML).isPresent()
            ? text.find(TEXT).orElse(null)
            : text.find(TEXT).orElseThrow(() -> missing(folder, TEXT)),
        html.find(HTML).orElse(null),
        source.required(folder).orElse(null),
        inEnglish);
  }

  private static InvalidTemplate missing(KindFolder folder, String name) {
    return new InvalidTemplate(folder.location() + name + " is missing");
  }

  private record Lookup(
      Locale language, String kind, TemplateFolder source, TemplateFolder builtIn) {

    Optional<TemplateFile> find(String name) {
      String path = "/" + kind + "/" + name;
      return source
          .file(language.toLanguageTag() + path)
          .or(() -> source.file(language.getLanguage() + path))
          .or(() -> builtIn.file(language.getLanguage() + path))
          .or(() -> builtIn.file(language.toLanguageTag() + path));
    }
  }
}
