package id.kabar.notification.content;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.templates.BrandFolder;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import id.kabar.notification.store.FailureReason;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.util.HtmlUtils;
import tools.jackson.databind.node.ObjectNode;

/**
 * The brands, templates and fixed attachments in use. The shop's folder is reloaded when it
 * changes; a kind that is invalid then keeps its previous templates.
 */
@Component
public class Templates implements Diagnostic {

  private static final Logger log = LoggerFactory.getLogger(Templates.class);

  /** The example order has none, and validation needs the fields of one. */
  private static final List<Map<String, String>> ADJUSTMENTS =
      List.of(Map.of("name", "", "amount", ""));

  /** Limits the reloads that a backlog of emails without templates causes. */
  private static final Duration FRESH = Duration.ofMillis(100);

  private static final String KEEPING =
      "Fix the file. Until then, emails use the previous templates";

  /** What one email is made from. */
  record Selection(Branding branding, EmailTemplate template, List<Attachment> attachments) {}

  /** Something for the log and for {@code kabar doctor}. */
  private record Problem(boolean error, String message, String fix) {}

  private final BuiltInTemplates builtIn;
  private final Map<String, Map<String, Object>> examples = new TreeMap<>();
  private final Map<String, Map<String, Object>> minimalExamples = new TreeMap<>();
  private final Branding branding;
  private final CopyRecipients copies;
  private final BrandLoader loader;
  private final @Nullable Path folder;
  private List<Problem> logged = List.of();
  private long readAt = System.nanoTime() - FRESH.toNanos();
  private volatile Brands current;

  /** Why the folder could not be read at the latest reload. */
  private volatile @Nullable String unreadable;

  Templates(EmailKinds kinds, Branding branding, CopyRecipients copies, EmailSettings settings) {
    this.builtIn = new BuiltInTemplates();
    this.branding = branding;
    this.copies = copies;
    for (EmailKind kind : kinds.all()) {
      examples.put(kind.name(), example(kind, TemplateCatalog.ANY));
      minimalExamples.put(
          kind.name(), TemplateVariables.of(kind, new EventData(Examples.minimal(kind)), branding));
    }
    String path = settings.templates();
    this.folder = path == null || path.isBlank() ? null : Path.of(path.strip()).toAbsolutePath();
    this.loader =
        new BrandLoader(
            branding, builtIn, new TemplateCatalog.Variables(examples, this::exampleOfFolder));
    try {
      this.current = load(null);
    } catch (InvalidTemplate e) {
      throw new InvalidConfigurationPropertyValueException("email.templates", path, e.getMessage());
    }
    requireValid(path);
    logProblems();
  }

  /** A folder kind or a brand never stops startup: its emails are sent once it is valid. */
  private void requireValid(@Nullable String path) {
    current
        .shop()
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

  private Brands load(@Nullable Brands previous) {
    return loader.load(
        folder == null ? TemplateFolder.EMPTY : TemplateFolder.read(folder), previous);
  }

  Brands brands() {
    return current;
  }

  /**
   * Returns the sender, templates and files of a kind for a recipient.
   *
   * @param brand null for the default brand, here and below
   * @throws RenderFailed if they are missing or invalid
   */
  Selection select(@Nullable String brand, EmailKind kind, @Nullable Locale requested) {
    return reloadingOnce(() -> selectLoaded(brand, kind.name(), requested));
  }

  /**
   * Returns the sender of a message, which needs no templates.
   *
   * @throws RenderFailed if the brand is missing or invalid
   */
  Branding branding(@Nullable String brand) {
    return reloadingOnce(() -> loaded(brand)).branding();
  }

  private <T> T reloadingOnce(Supplier<T> selection) {
    try {
      return selection.get();
    } catch (RenderFailed e) {
      reloadUnlessFresh(); // the folder may have been created a moment before the request
      return selection.get();
    }
  }

  private Brand loaded(@Nullable String brand) {
    return current
        .find(brand)
        .orElseThrow(() -> waiting("the brand " + brand, adviceForBrand(String.valueOf(brand))));
  }

  private Selection selectLoaded(@Nullable String brand, String kind, @Nullable Locale requested) {
    Brand from = loaded(brand);
    Optional<String> undecodable = from.catalog().encodingError(kind, requested);
    if (undecodable.isPresent()) {
      throw waiting(kind, undecodable.get());
    }
    EmailTemplate template =
        from.catalog()
            .select(kind, requested)
            .filter(_ -> !from.withheld().contains(kind))
            .orElseThrow(
                () -> waiting(kind, error(brand, kind).orElseGet(() -> adviceForUnknown(kind))));
    try {
      return new Selection(
          from.branding(),
          template,
          from.attachments().select(kind, requested, template.language()));
    } catch (InvalidTemplate e) {
      throw waiting(kind, String.valueOf(e.getMessage()));
    }
  }

  /** Describes what makes a brand usable. */
  String adviceForBrand(String brand) {
    List<String> known = current.names();
    return current
        .errors()
        .getOrDefault(
            brand,
            "create "
                + inFolder(BrandFolder.settingsOf(brand) + " with from=SENDER")
                + (known.isEmpty() ? "" : "; the brands are " + String.join(", ", known)));
  }

  private String adviceForUnknown(String kind) {
    return "create "
        + filesToCreate(kind)
        + current.shop().kinds().stream()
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
  public Set<String> usableKinds(@Nullable String brand) {
    return current.find(brand).map(Brand::usableKinds).orElse(Set.of());
  }

  /** The sender of a brand, if the brand is usable. */
  public Optional<String> sender(@Nullable String brand) {
    return current.find(brand).map(found -> found.branding().from());
  }

  /** Whether any brand sends from this address. */
  boolean isSender(Mailbox mailbox) {
    return current
        .all()
        .anyMatch(it -> Mailbox.parse(it.branding().from()).hasSameAddress(mailbox));
  }

  /** Whether an email's sender or reply address differs from the default brand's. */
  boolean hasBrandSender(Outgoing email) {
    return !email.from().equals(branding.from())
        || !Objects.equals(email.replyTo(), branding.replyTo());
  }

  /** Describes what makes a kind usable. */
  String filesToCreate(String kind) {
    return inFolder(
        branding.language().getLanguage() + "/" + kind + "/ with subject.txt and body.txt");
  }

  private String inFolder(String files) {
    return folder == null
        ? files + " in a folder, and set EMAIL_TEMPLATES to it"
        : folder + "/" + files;
  }

  /** The kinds of which any brand has templates, valid or not. */
  public Set<String> kinds() {
    return new TreeSet<>(current.all().flatMap(brand -> brand.kinds().stream()).toList());
  }

  /** Returns why the latest templates of a kind, or settings of its brand, are not in use. */
  Optional<String> error(@Nullable String brand, String kind) {
    return Optional.ofNullable(unreadable)
        .or(() -> Optional.ofNullable(brand).map(current.errors()::get))
        .or(() -> current.find(brand).map(found -> found.catalog().errors().get(kind)));
  }

  /** For each kind with fixed attachments, their largest size in any brand and language. */
  Map<String, Long> attachmentBytes() {
    Map<String, Long> sizes = new HashMap<>();
    current
        .all()
        .forEach(
            brand ->
                brand
                    .attachments()
                    .maxBytes()
                    .forEach((kind, bytes) -> sizes.merge(kind, bytes, Math::max)));
    return sizes;
  }

  Map<String, String> builtInSources() {
    return current.shop().catalog().builtInSources();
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
    List<Problem> problems = new ArrayList<>();
    Optional.ofNullable(unreadable)
        .ifPresent(
            error -> problems.add(new Problem(true, error, KEEPING + " and a restart fails.")));
    current.all().forEach(brand -> addProblems(brand, problems));
    for (String error : current.errors().values()) {
      problems.add(
          new Problem(
              true,
              error,
              "Until then, this brand's emails use its previous settings, if any, or wait."));
    }
    for (String kind : copies.unknown(kinds())) {
      problems.add(
          new Problem(
              false,
              "email.kinds." + kind + ".copy-to names no kind of email",
              "Use one of " + String.join(", ", kinds()) + ", or create its folder."));
    }
    return problems.stream().distinct().toList(); // a partial's error is that of many kinds
  }

  private void addProblems(Brand brand, List<Problem> problems) {
    brand
        .catalog()
        .errors()
        .forEach(
            (kind, error) ->
                problems.add(
                    examples.containsKey(kind)
                            && error.equals(current.shop().catalog().errors().get(kind))
                        ? new Problem(true, error, KEEPING + " and a restart fails.")
                        : new Problem(
                            examples.containsKey(kind),
                            error,
                            KEEPING + ", if any, or are dead-lettered.")));
    brand.attachments().errors().values().stream()
        .map(error -> new Problem(true, error, "Until then, these emails are dead-lettered."))
        .forEach(problems::add);
    for (List<String> warnings :
        List.of(
            brand.branding().warnings(),
            brand.catalog().warnings(),
            brand.attachments().warnings(brand.catalog().kinds()))) {
      warnings.forEach(warning -> problems.add(new Problem(false, warning, "Fix or remove it.")));
    }
    Stream.concat(
            brand.branding().languages().stream(),
            Stream.of(brand.branding().language()).filter(builtIn::hasTranslation))
        .filter(language -> !brand.catalog().hasLanguage(language))
        .map(this::missingLanguage)
        .forEach(problems::add);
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
    for (String file :
        current
            .all()
            .flatMap(brand -> brand.catalog().emptyFor(minimalExamples).stream())
            .distinct()
            .toList()) {
      findings.add(
          Finding.warning(
              file
                  + " is empty for an order without optional fields, whose email would be dead-lettered",
              "Add fixed text, or use {{orderReference}} for {{orderNumber}}."));
    }
    for (Brand brand : current.all().filter(this::hidesLegalFooter).toList()) {
      findings.add(
          Finding.warning(
              "The receipt of " + brand.branding().from() + " lacks its legal footer",
              "Add {{#shop.legalLines}}{{.}}{{/shop.legalLines}} to your footer or templates."));
    }
    return findings;
  }

  private boolean hidesLegalFooter(Brand brand) {
    List<String> lines = brand.branding().legalLines();
    Map<String, Object> variables = new HashMap<>(requireNonNull(minimalExamples.get("receipt")));
    variables.put("shop", brand.branding().variables());
    return !lines.isEmpty()
        && brand.catalog().select("receipt", null).stream()
            .flatMap(
                each ->
                    Stream.of(each.text(), each.html())
                        .map(part -> part.execute(each.context(variables))))
            .anyMatch(output -> !HtmlUtils.htmlUnescape(output).contains(lines.getFirst()));
  }

  private String summary() {
    if (folder == null) {
      return "The built-in templates are in use";
    }
    TemplateCatalog catalog = current.shop().catalog();
    Set<String> folderKinds = new TreeSet<>(catalog.kinds());
    folderKinds.removeAll(examples.keySet());
    return "The templates in "
        + folder
        + " are "
        + (catalog.errors().isEmpty() ? "valid" : "in use")
        + (folderKinds.isEmpty() ? "" : "; folder kinds: " + String.join(", ", folderKinds))
        + (current.named().isEmpty()
            ? ""
            : "; brands: " + String.join(", ", current.named().keySet()));
  }
}
