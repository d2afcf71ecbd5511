package id.kabar.notification.content.brands;

import static java.util.stream.Collectors.toSet;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.kinds.CopyRecipients;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.templates.BrandFolder;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateFolder;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import id.kabar.notification.store.FailureReason;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The brands, templates and fixed attachments in use. The shop's folder is reloaded when it
 * changes; a kind that is invalid then keeps its previous templates.
 */
@Component
public class Templates {

  private static final Logger log = LoggerFactory.getLogger(Templates.class);

  /** Limits the reloads that a backlog of emails without templates causes. */
  private static final Duration FRESH = Duration.ofMillis(100);

  /** What one email is made from. */
  public record Selection(
      Branding branding, EmailTemplate template, List<Attachment> attachments) {}

  private final Set<String> classKinds;
  private final Branding branding;
  private final CopyRecipients copies;
  private final BrandLoader loader;
  private final TemplateProblems problems;
  private final @Nullable Path folder;
  private List<Finding> logged = List.of();
  private long readAt = System.nanoTime() - FRESH.toNanos();
  private volatile Brands current;

  /** Why the folder could not be read at the latest reload. */
  private volatile @Nullable String unreadable;

  Templates(EmailKinds kinds, Branding branding, CopyRecipients copies, EmailSettings settings) {
    var builtIn = new BuiltInTemplates();
    this.classKinds = kinds.all().stream().map(EmailKind::name).collect(toSet());
    this.branding = branding;
    this.copies = copies;
    String path = settings.templates();
    this.folder = path == null || path.isBlank() ? null : Path.of(path.strip()).toAbsolutePath();
    this.loader = new BrandLoader(kinds, branding, builtIn);
    this.problems = new TemplateProblems(classKinds, builtIn, copies);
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
              if (classKinds.contains(kind)) {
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

  private Brands load(@Nullable Brands previous) {
    return loader.load(
        folder == null ? TemplateFolder.EMPTY : TemplateFolder.read(folder), previous);
  }

  /** The shop's folder; null if only the built-in templates are in use. */
  public @Nullable Path folder() {
    return folder;
  }

  public Brands brands() {
    return current;
  }

  /**
   * Returns the sender, templates and files of a kind for a recipient.
   *
   * @param brand null for the default brand, here and below
   * @throws RenderFailed if they are missing or invalid
   */
  public Selection select(@Nullable String brand, EmailKind kind, @Nullable Locale requested) {
    return reloadingOnce(() -> selectLoaded(brand, kind.name(), requested));
  }

  /**
   * Returns the sender of a message, which needs no templates.
   *
   * @throws RenderFailed if the brand is missing or invalid
   */
  public Branding branding(@Nullable String brand) {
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
  public String adviceForBrand(String brand) {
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
  public boolean isSender(Mailbox mailbox) {
    return current
        .all()
        .anyMatch(it -> Mailbox.parse(it.branding().from()).hasSameAddress(mailbox));
  }

  /** Whether an email's sender or reply address differs from the default brand's. */
  public boolean hasBrandSender(Outgoing email) {
    return !email.from().equals(branding.from())
        || !Objects.equals(email.replyTo(), branding.replyTo());
  }

  /** Describes what makes a kind usable. */
  public String filesToCreate(String kind) {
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
    return current.kinds();
  }

  /** Returns why the latest templates of a kind, or settings of its brand, are not in use. */
  public Optional<String> error(@Nullable String brand, String kind) {
    return Optional.ofNullable(unreadable)
        .or(() -> Optional.ofNullable(brand).map(current.errors()::get))
        .or(() -> current.find(brand).map(found -> found.catalog().errors().get(kind)));
  }

  /** For each kind with fixed attachments, their largest size in any brand and language. */
  public Map<String, Long> attachmentBytes() {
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

  public Map<String, String> builtInSources() {
    return current.shop().catalog().builtInSources();
  }

  private synchronized void reloadUnlessFresh() {
    if (System.nanoTime() - readAt >= FRESH.toNanos()) {
      reload();
    }
  }

  /** Polls, because file notifications are unreliable on mounted volumes. */
  @Scheduled(fixedDelay = 5_000)
  public synchronized void reload() {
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
    List<Finding> found = problems();
    for (Finding problem : found) {
      if (!logged.contains(problem)) {
        (problem.severity() == Severity.ERROR ? log.atError() : log.atWarn())
            .log("{}. {}", problem.message(), problem.fix());
      }
    }
    logged = found;
  }

  public List<Finding> problems() {
    return problems.of(current, unreadable);
  }
}
