package id.kabar.notification.content.templates;

import static java.util.Objects.requireNonNull;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import id.kabar.notification.provider.RenderWarnings;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Compiles templates of one language, with the shop's partials and labels before the built-in. */
final class TemplateCompiler {

  private static final String TEXT = ".txt";
  private static final String HTML = ".html";

  private final TemplateFolder shop;
  private final TemplateFolder builtIn;
  private final Labels sentences;
  private final Locale language;
  private final boolean folderKind;
  private final Slots slots = new Slots();
  private final Values values = new Values(slots);
  private final Set<String> warnings = new LinkedHashSet<>();

  TemplateCompiler(
      TemplateFolder shop, Translations translations, Locale language, boolean folderKind) {
    this.shop = shop;
    this.builtIn = translations.builtIn();
    this.sentences = translations.labels(language);
    this.language = language;
    this.folderKind = folderKind;
    warnings.addAll(translations.mistakes(language));
  }

  /**
   * Validates and compiles the files of a kind.
   *
   * @param variables a value for every variable that the kind offers
   */
  EmailTemplate compile(
      KindFiles files, Map<String, Object> variables, @Nullable ObjectNode example) {
    Map<String, String> labels = sentences.terms();
    Map<String, Object> context = EmailTemplate.context(variables, language, labels);
    EmailTemplate.Part subject = compilePart(files.subject(), TEXT, context);
    EmailTemplate.Part text;
    EmailTemplate.Part html;
    if (files.text() == null) {
      html = compilePart(requireNonNull(files.html()), HTML, context);
      text = new TextFromHtml(subject, html);
    } else {
      text = compilePart(files.text(), TEXT, context);
      html =
          files.html() == null
              ? inLayout(subject, files.text(), context)::execute
              : compilePart(files.html(), HTML, context);
    }
    List<String> required =
        files.required() == null ? List.of() : required(files.required(), context);
    return new EmailTemplate(
        language, labels, subject, text, html, example, required, List.copyOf(warnings));
  }

  /** A mistake in this file must not dead-letter every email of the kind. */
  private List<String> required(TemplateFile file, Map<String, Object> example) {
    if (!folderKind) {
      warnings.add(file.location() + " is not used: only a folder kind has required fields");
      return List.of();
    }
    List<String> fields = new ArrayList<>();
    for (String line : file.text().replaceAll("#.*|[{}]", "").split("[,\n]", -1)) {
      String field = "data." + line.strip().replaceFirst("^data\\.", "");
      if (Scope.hasField(example, field)) {
        fields.add(field);
      } else if (!line.isBlank()) {
        warnings.add(
            file.location()
                + ": "
                + field
                + " is ignored; write one field of example.json per line");
      }
    }
    return List.copyOf(fields);
  }

  private TextInLayout inLayout(
      EmailTemplate.Part subject, TemplateFile text, Map<String, Object> example) {
    Set<String> blocks = validate(text.withText("{{<layout}}{{/layout}}"), HTML, example);
    if (!blocks.contains("message") && !blocks.contains("content")) {
      throw new InvalidTemplate(
          text.location()
              + " needs a body.html, because layout.html has no block named message or content");
    }
    Template body =
        compiler(TEXT, example)
            .withEscaper(TextInLayout::withoutLinks)
            .withLoader(
                name ->
                    new StringReader(
                        fileName(name, TEXT).equals("footer.txt")
                            ? ""
                            : withMarkedLinks(partial(name, TEXT).orElseThrow(), example)))
            .compile(withMarkedLinks(text, example));
    return new TextInLayout(
        subject,
        Rendering.text(body),
        Rendering.html(compiler(HTML, example).compile(TextInLayout.source(blocks))));
  }

  private String withMarkedLinks(TemplateFile file, Map<String, Object> example) {
    return slots.insertInto(withFormats(file, example), Slot.Output.TEXT_IN_LAYOUT);
  }

  private EmailTemplate.Part compilePart(
      TemplateFile file, String extension, Map<String, Object> example) {
    validate(file, extension, example);
    try {
      Template template =
          compiler(extension, example).compile(withSlots(withFormats(file, example), extension));
      EmailTemplate.Part part =
          extension.equals(HTML) ? Rendering.html(template) : Rendering.text(template);
      // A reload can happen while an email is rendered, which must not get the example's warnings.
      boolean blank = new RenderWarnings().during(() -> part.execute(example)).isBlank();
      if (blank && Tag.scan(file).stream().noneMatch(tag -> tag.type() == Tag.VARIABLE)) {
        throw file.invalidAt("", 0, "the template is empty");
      }
      return part;
    } catch (MustacheException e) {
      throw new InvalidTemplate(file.location() + ": " + e.getMessage());
    }
  }

  /** Returns the names of the file's blocks. */
  private Set<String> validate(TemplateFile file, String extension, Map<String, Object> example) {
    return new TemplateValidator(
            name ->
                sentences
                    .partial(name)
                    .or(() -> partial(name, extension).map(sentences::withPartials))
                    .map(found -> withFormats(found, example)),
            warnings)
        .validate(withFormats(sentences.withPartials(file), example), new Scope(example, null));
  }

  private Mustache.Compiler compiler(String extension, Map<String, Object> example) {
    return Mustache.compiler()
        .escapeHTML(extension.equals(HTML))
        .defaultValue("") // for fields of data; all other names are validated
        .withCollector(values)
        .withFormatter(values)
        .withLoader(name -> load(name, extension, example));
  }

  private StringReader load(String name, String extension, Map<String, Object> example) {
    TemplateFile file = withFormats(partial(name, extension).orElseThrow(), example);
    return new StringReader(withSlots(file, extension));
  }

  private String withSlots(TemplateFile file, String extension) {
    return slots.insertInto(file, extension.equals(HTML) ? Slot.Output.HTML : Slot.Output.TEXT);
  }

  private TemplateFile withFormats(TemplateFile file, Map<String, Object> example) {
    return FormatTags.rewrite(sentences.expand(file), example.keySet(), folderKind);
  }

  private Optional<TemplateFile> partial(String name, String extension) {
    return candidates(TemplateFolder.PARTIALS + "/" + fileName(name, extension)).findFirst();
  }

  /** Accepts {@code footer}, {@code footer.html} and {@code partials/footer}. */
  private static String fileName(String partial, String extension) {
    String file = partial.toLowerCase(Locale.ROOT).replace(TemplateFolder.PARTIALS + "/", "");
    return file.endsWith(extension) ? file : file + extension;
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
