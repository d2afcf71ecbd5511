package id.kabar.notification.content.brands;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.Examples;
import id.kabar.notification.content.kinds.FolderKind;
import id.kabar.notification.content.kinds.RequestExample;
import id.kabar.notification.content.templates.AttachmentFiles;
import id.kabar.notification.content.templates.BrandFolder;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.notification.content.templates.FixedAttachments;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import id.kabar.notification.content.variables.TemplateVariables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the brands of a template folder, and compiles those that have changed. An invalid brand
 * does not affect the others. Not thread-safe.
 */
final class BrandLoader {

  private static final Logger log = LoggerFactory.getLogger(BrandLoader.class);

  /** The example order has none, and validation needs the fields of one. */
  private static final List<Map<String, String>> ADJUSTMENTS =
      List.of(Map.of("name", "", "amount", ""));

  private final Branding defaults;
  private final BuiltInTemplates builtIn;
  private final TemplateCatalog.Variables variables;
  private final AttachmentFiles shopFiles;
  private final Map<String, AttachmentFiles> brandFiles = new HashMap<>();

  BrandLoader(EmailKinds kinds, Branding defaults, BuiltInTemplates builtIn) {
    this.defaults = defaults;
    this.builtIn = builtIn;
    Map<String, Map<String, Object>> examples = new TreeMap<>();
    for (EmailKind kind : kinds.all()) {
      examples.put(kind.name(), example(kind, TemplateCatalog.ANY));
    }
    this.variables = new TemplateCatalog.Variables(examples, this::exampleOfFolder);
    this.shopFiles = new AttachmentFiles(defaults.language());
  }

  /** The variables against which the templates of a kind are validated. */
  private Map<String, Object> example(EmailKind kind, Object data) {
    var example =
        TemplateVariables.of(kind, new EventData(Examples.of(kind)), defaults.variables());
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

  Brands load(TemplateFolder source, @Nullable Brands previous) {
    source.readLabelsOfBrands();
    Brand before = previous == null ? null : previous.shop();
    boolean unchanged = before != null && source.hasSameContentAs(before.source());
    var shop =
        new Brand(
            defaults,
            source,
            unchanged ? requireNonNull(before).catalog() : compile(source, defaults, before),
            shopFiles.read(source),
            Set.of());
    var brands = new Brands(shop, new TreeMap<>(), new TreeMap<>());
    for (BrandFolder folder : source.brands()) {
      try {
        add(
            brands,
            folder,
            previous == null ? null : previous.named().get(folder.name()),
            unchanged);
      } catch (InvalidTemplate e) {
        brands.errors().put(folder.name(), String.valueOf(e.getMessage()));
      }
    }
    brandFiles.keySet().retainAll(brands.named().keySet());
    return brands;
  }

  private void add(
      Brands brands, BrandFolder folder, @Nullable Brand before, boolean shopUnchanged) {
    Branding branding;
    try {
      branding = folder.settings(defaults::ofBrand);
    } catch (InvalidTemplate e) {
      if (before == null) {
        throw e;
      }
      brands.errors().put(folder.name(), String.valueOf(e.getMessage()));
      branding = before.branding();
    }
    Brand shop = brands.shop();
    TemplateFolder own = TemplateFolder.read(folder.path());
    TemplateCatalog catalog;
    if (own.hasSameContentAs(TemplateFolder.EMPTY) && branding.hasLanguagesOf(defaults)) {
      catalog = shop.catalog();
    } else if (before != null
        && shopUnchanged
        && own.hasSameContentAs(before.source())
        && branding.hasLanguagesOf(before.branding())) {
      catalog = before.catalog();
    } else {
      catalog =
          compile(own.asBrandOf(shop.source(), variables.ofClasses().keySet()), branding, before);
    }
    Set<String> withheld = catalog.incompleteKinds();
    withheld.removeAll(shop.catalog().incompleteKinds());
    long loaded =
        shopFiles.loadedBytes()
            + brands.named().keySet().stream().mapToLong(name -> filesOf(name).loadedBytes()).sum();
    FixedAttachments files =
        filesOf(folder.name()).read(own, loaded).over(shop.attachments(), own, branding.language());
    brands.named().put(folder.name(), new Brand(branding, own, catalog, files, withheld));
  }

  private AttachmentFiles filesOf(String brand) {
    return brandFiles.computeIfAbsent(brand, _ -> new AttachmentFiles(defaults.language()));
  }

  private TemplateCatalog compile(
      TemplateFolder source, Branding branding, @Nullable Brand before) {
    var catalog =
        new TemplateCatalog(
            source,
            builtIn,
            variables,
            branding.language(),
            branding.languages(),
            before == null ? null : before.catalog());
    if (before != null) {
      log.info("Reloaded the templates of the sender {}", branding.from());
    }
    return catalog;
  }
}
