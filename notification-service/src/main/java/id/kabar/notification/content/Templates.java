package id.kabar.notification.content;

import static java.util.stream.Collectors.toSet;

import id.kabar.notification.content.templates.AttachmentFiles;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.FixedAttachments;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.store.FailureReason;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * The templates and fixed attachments in use. The shop's folder is reloaded when it changes; a kind
 * that is invalid then keeps its previous templates.
 */
@Component
public class Templates implements Diagnostic {

  private static final Logger log = LoggerFactory.getLogger(Templates.class);

  /** The example order has none, and validation needs the fields of one. */
  private static final List<Map<String, String>> ADJUSTMENTS =
      List.of(Map.of("name", "", "amount", ""));

  /** Limits the reloads that a backlog of emails without templates causes. */
  private static final Duration FRESH = Duration.ofMillis(100);

  /** What one email is made from. */
  record Selection(EmailTemplate template, List<Attachment> attachments) {}

  /** One state of the shop's folder, so that a new kind appears together with its files. */
  private record Snapshot(
      TemplateFolder source, TemplateCatalog catalog, FixedAttachments attachments) {}

  /** Something for the log and for {@code kabar doctor}. */
  private record Problem(boolean error, String message, String fix) {}

  private final BuiltInTemplates builtIn;
  private final Map<String, Map<String, Object>> examples = new TreeMap<>();
  private final Map<String, Map<String, Object>> minimalExamples = new TreeMap<>();
  private final Branding branding;
  private final CopyRecipients copies;
  private final AttachmentFiles attachmentFiles;
  private final @Nullable Path folder;
  private final Locale defaultLanguage;
  private final List<Locale> languages;
  private List<Problem> logged = List.of();
  private long readAt = System.nanoTime() - FRESH.toNanos();
  private volatile Snapshot current;

  /** Why the folder could not be read at the latest reload. */
  private volatile @Nullable String unreadable;

  Templates(EmailKinds kinds, Branding branding, CopyRecipients copies, EmailSettings settings) {
    this.builtIn = new BuiltInTemplates(kinds.replaced());
    this.branding = branding;
    this.copies = copies;
    for (EmailKind kind : kinds.all()) {
      examples.put(kind.name(), example(kind, TemplateCatalog.ANY));
      minimalExamples.put(
          kind.name(), TemplateVariables.of(kind, new EventData(Examples.minimal(kind)), branding));
    }
    String path = settings.templates();
    this.folder = path == null || path.isBlank() ? null : Path.of(path.strip()).toAbsolutePath();
    this.defaultLanguage = settings.language();
    this.languages = settings.languages();
    this.attachmentFiles = new AttachmentFiles(defaultLanguage);
    try {
      this.current = load(null);
    } catch (InvalidTemplate e) {
      throw new InvalidConfigurationPropertyValueException("email.templates", path, e.getMessage());
    }
    requireValid(path);
    logProblems();
  }

  /** A folder kind never stops startup: its emails are sent once it is valid. */
  private void requireValid(@Nullable String path) {
    current
        .catalog()
        .errors()
        .forEach(
            (kind, error) -> {
              if (examples.containsKey(kind)) {
                throw new InvalidConfigurationPropertyValueException(
                    "email.templates", path, error);
              }
            });
    List<String> unknown = copies.unknown(kinds());
    if (folder == null && !unknown.isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "email.kinds." + unknown.getFirst(),
          unknown.getFirst(),
          "Unknown kind of email; use one of " + String.join(", ", kinds()) + ".");
    }
  }

  private Map<String, Object> example(EmailKind kind, Object data) {
    var example = TemplateVariables.of(kind, new EventData(Examples.of(kind)), branding);
    example.put("data", data);
    example.replace("adjustments", List.of(), ADJUSTMENTS);
    example.replace("includedAdjustments", List.of(), ADJUSTMENTS);
    return example;
  }

  private Map<String, Object> exampleOfFolder(@Nullable ObjectNode json) {
    return example(
        new FolderKind("example"),
        json == null ? TemplateCatalog.ANY : RequestExample.of(json).shape());
  }

  private Snapshot load(@Nullable Snapshot previous) {
    TemplateFolder source = folder == null ? TemplateFolder.EMPTY : TemplateFolder.read(folder);
    FixedAttachments attachments = attachmentFiles.read(source);
    if (previous != null && source.hasSameContentAs(previous.source())) {
      return new Snapshot(source, previous.catalog(), attachments);
    }
    var catalog =
        new TemplateCatalog(
            source,
            builtIn,
            new TemplateCatalog.Variables(examples, this::exampleOfFolder),
            defaultLanguage,
            languages,
            previous == null ? null : previous.catalog());
    if (previous != null) {
      log.info("Reloaded the templates in {}", folder);
    }
    return new Snapshot(source, catalog, attachments);
  }

  /**
   * Returns the templates and files of a kind for a recipient.
   *
   * @throws RenderFailed if they are missing or invalid
   */
  Selection select(EmailKind kind, @Nullable Locale requested) {
    try {
      return select(current, kind.name(), requested);
    } catch (RenderFailed e) {
      reloadUnlessFresh(); // the folder may have been created a moment before the request
      return select(current, kind.name(), requested);
    }
  }

  private Selection select(Snapshot from, String kind, @Nullable Locale requested) {
    EmailTemplate template =
        from.catalog()
            .select(kind, requested)
            .orElseThrow(() -> waiting(kind, error(kind).orElseGet(() -> adviceForUnknown(kind))));
    try {
      return new Selection(
          template, from.attachments().select(kind, requested, template.language()));
    } catch (InvalidTemplate e) {
      throw waiting(kind, String.valueOf(e.getMessage()));
    }
  }

  private String adviceForUnknown(String kind) {
    return "create "
        + filesToCreate(kind)
        + kinds().stream()
            .filter(other -> CopyRecipients.fold(other).equals(CopyRecipients.fold(kind)))
            .findFirst()
            .map(other -> ", or request the existing kind " + other + " instead")
            .orElse("");
  }

  private static RenderFailed waiting(String kind, String reason) {
    return RenderFailed.permanently(
        FailureReason.TEMPLATES_MISSING, "Waiting for the templates of " + kind + ": " + reason);
  }

  /** Returns the kinds whose templates and fixed attachments are usable now. */
  public Set<String> usableKinds() {
    Snapshot now = current;
    Map<String, String> errors = now.attachments().errors();
    return now.catalog().kinds().stream()
        .filter(kind -> !errors.containsKey(kind))
        .collect(toSet());
  }

  /** Describes what makes a kind usable. */
  String filesToCreate(String kind) {
    String path = defaultLanguage.getLanguage() + "/" + kind + "/";
    return folder == null
        ? path + " with subject.txt and body.txt in a folder, and set EMAIL_TEMPLATES to it"
        : folder + "/" + path + " with subject.txt and body.txt";
  }

  /** The kinds that have templates, valid or not. */
  Set<String> kinds() {
    TemplateCatalog catalog = current.catalog();
    Set<String> kinds = new TreeSet<>(catalog.kinds());
    kinds.addAll(catalog.errors().keySet());
    return kinds;
  }

  List<EmailTemplate> inAllLanguages(String kind) {
    return current.catalog().inAllLanguages(kind);
  }

  /** Returns why the latest templates of a kind are not in use. */
  Optional<String> error(String kind) {
    return Optional.ofNullable(unreadable)
        .or(() -> Optional.ofNullable(current.catalog().errors().get(kind)));
  }

  /** For each kind with fixed attachments, their size in the language where it is largest. */
  Map<String, Long> attachmentBytes() {
    return current.attachments().maxBytes();
  }

  Map<String, String> builtInSources() {
    return current.catalog().builtInSources();
  }

  private synchronized void reloadUnlessFresh() {
    if (System.nanoTime() - readAt >= FRESH.toNanos()) {
      reload();
    }
  }

  /** Polls, because file notifications are unreliable on mounted volumes. */
  @Scheduled(fixedDelay = 5_000)
  synchronized void reload() {
    if (folder == null) {
      return;
    }
    try {
      current = load(current);
      unreadable = null;
    } catch (InvalidTemplate e) {
      unreadable = e.getMessage();
    }
    readAt = System.nanoTime();
    logProblems();
  }

  private void logProblems() {
    List<Problem> problems = problems();
    for (Problem problem : problems) {
      if (!logged.contains(problem)) {
        (problem.error() ? log.atError() : log.atWarn())
            .log("{}. {}", problem.message(), problem.fix());
      }
    }
    logged = problems;
  }

  private List<Problem> problems() {
    Snapshot now = current;
    Map<String, String> errors = now.catalog().errors();
    Set<String> usable = now.catalog().kinds();
    List<Problem> problems = new ArrayList<>();
    String keeping = "Fix the file. Until then, emails use the previous templates";
    Optional.ofNullable(unreadable)
        .ifPresent(
            error -> problems.add(new Problem(true, error, keeping + " and a restart fails.")));
    errors.forEach(
        (kind, error) ->
            problems.add(
                examples.containsKey(kind)
                    ? new Problem(true, error, keeping + " and a restart fails.")
                    : new Problem(false, error, keeping + ", if any, or are dead-lettered.")));
    now.attachments().errors().values().stream()
        .map(error -> new Problem(true, error, "Until then, these emails are dead-lettered."))
        .forEach(problems::add);
    for (List<String> warnings :
        List.of(now.catalog().warnings(), now.attachments().warnings(usable))) {
      warnings.forEach(
          warning -> problems.add(new Problem(false, warning, "Fix or remove the folder.")));
    }
    Stream.concat(languages.stream(), Stream.of(defaultLanguage).filter(builtIn::hasTranslation))
        .filter(language -> !now.catalog().hasLanguage(language))
        .map(this::missingLanguage)
        .forEach(problems::add);
    for (String kind : copies.unknown(kinds())) {
      problems.add(
          new Problem(
              false,
              "email.kinds." + kind + ".copy-to names no kind of email",
              "Use one of " + String.join(", ", kinds()) + ", or create its folder."));
    }
    return problems.stream().distinct().toList(); // a partial's error is that of many kinds
  }

  private Problem missingLanguage(Locale language) {
    String code = language.getLanguage();
    return new Problem(
        false,
        "No email is in the language " + code,
        builtIn.hasTranslation(language)
            ? "To use the built-in translation, set EMAIL_LANGUAGES=" + code + "."
            : "Use a code such as de, or translate en/labels.properties into "
                + code
                + "/labels.properties.");
  }

  @Override
  public String name() {
    return "templates";
  }

  @Override
  public List<Finding> run() {
    reload();
    List<Problem> problems = problems();
    List<Finding> findings = new ArrayList<>();
    if (problems.stream().noneMatch(Problem::error)) {
      findings.add(Finding.ok(summary()));
    }
    for (Problem problem : problems) {
      findings.add(
          problem.error()
              ? Finding.error(problem.message(), problem.fix())
              : Finding.warning(problem.message(), problem.fix()));
    }
    for (String file : current.catalog().emptyFor(minimalExamples)) {
      findings.add(
          Finding.warning(
              file
                  + " is empty for an order without optional fields, whose email would be dead-lettered",
              "Add fixed text, or use {{orderReference}} for {{orderNumber}}."));
    }
    return findings;
  }

  private String summary() {
    if (folder == null) {
      return "The built-in templates are in use";
    }
    TemplateCatalog catalog = current.catalog();
    Set<String> folderKinds = new TreeSet<>(catalog.kinds());
    folderKinds.removeAll(examples.keySet());
    return "The templates in "
        + folder
        + " are "
        + (catalog.errors().isEmpty() ? "valid" : "in use")
        + (folderKinds.isEmpty() ? "" : "; folder kinds: " + String.join(", ", folderKinds));
  }
}
