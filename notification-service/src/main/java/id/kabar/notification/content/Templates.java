package id.kabar.notification.content;

import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The templates in use. The shop's folder is reloaded when it changes; if it is invalid then, the
 * previous templates stay in use.
 */
@Component
class Templates implements Diagnostic {

  private static final Logger log = LoggerFactory.getLogger(Templates.class);

  /** The example order has none, and validation needs the fields of one. */
  private static final List<Map<String, String>> ADJUSTMENTS =
      List.of(Map.of("name", "", "amount", ""));

  private final TemplateFolder builtIn;
  private final Map<String, Map<String, Object>> examples = new TreeMap<>();
  private final Map<String, Map<String, Object>> minimalExamples = new TreeMap<>();
  private final @Nullable Path folder;
  private final Locale defaultLanguage;
  private TemplateFolder loaded;
  private volatile TemplateCatalog catalog;
  private volatile @Nullable String failure;

  Templates(EmailKinds kinds, Branding branding, EmailSettings settings) {
    this.builtIn = TemplateFolder.builtIn().withoutKinds(kinds.replaced());
    for (EmailKind kind : kinds.all()) {
      var example = TemplateVariables.of(kind, new EventData(Examples.of(kind)), branding);
      example.put("data", TemplateCatalog.ANY);
      example.replace("adjustments", List.of(), ADJUSTMENTS);
      example.replace("includedAdjustments", List.of(), ADJUSTMENTS);
      examples.put(kind.name(), example);
      minimalExamples.put(
          kind.name(), TemplateVariables.of(kind, new EventData(Examples.minimal(kind)), branding));
    }
    String path = settings.templates();
    this.folder = path == null || path.isBlank() ? null : Path.of(path.strip()).toAbsolutePath();
    this.defaultLanguage = settings.language();
    try {
      this.loaded = folder == null ? TemplateFolder.EMPTY : TemplateFolder.read(folder);
      this.catalog = compile(loaded);
    } catch (InvalidTemplate e) {
      throw new InvalidConfigurationPropertyValueException("email.templates", path, e.getMessage());
    }
  }

  private TemplateCatalog compile(TemplateFolder shop) {
    var compiled = new TemplateCatalog(shop, builtIn, examples, defaultLanguage);
    compiled.warnings().forEach(log::warn);
    return compiled;
  }

  EmailTemplate select(EmailKind kind, @Nullable Locale requested) {
    return catalog.select(kind.name(), requested);
  }

  Map<String, String> builtInSources() {
    return builtIn.sources();
  }

  /** Polls, because file notifications are unreliable on mounted volumes. */
  @Scheduled(fixedDelay = 5_000)
  synchronized void reload() {
    if (folder == null) {
      return;
    }
    try {
      TemplateFolder current = TemplateFolder.read(folder);
      if (!current.hasSameContentAs(loaded)) {
        catalog = compile(current);
        loaded = current;
        log.info("Reloaded the templates in {}", folder);
      }
      failure = null;
    } catch (InvalidTemplate e) {
      if (!Objects.equals(failure, e.getMessage())) {
        log.error("Template reload failed; keeping the previous templates: {}", e.getMessage());
      }
      failure = e.getMessage();
    }
  }

  /** Returns why the latest reload failed, or null if it succeeded. */
  @Nullable String failure() {
    return failure;
  }

  @Override
  public String name() {
    return "templates";
  }

  @Override
  public List<Finding> run() {
    reload();
    String error = failure;
    List<Finding> findings = new ArrayList<>();
    findings.add(
        error == null
            ? Finding.ok(
                folder == null
                    ? "The built-in templates are in use"
                    : "The templates in " + folder + " are valid")
            : Finding.error(
                error,
                "Fix the file. Until then, emails use the previous templates and a restart fails."));
    catalog
        .warnings()
        .forEach(warning -> findings.add(Finding.warning(warning, "Rename or remove the folder.")));
    catalog
        .emptyFor(minimalExamples)
        .forEach(
            file ->
                findings.add(
                    Finding.warning(
                        file
                            + " is empty for an order without optional fields, whose email would be dead-lettered",
                        "Add fixed text, or use {{orderReference}} for {{orderNumber}}.")));
    return findings;
  }
}
