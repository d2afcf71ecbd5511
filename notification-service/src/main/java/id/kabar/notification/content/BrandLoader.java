package id.kabar.notification.content;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.templates.AttachmentFiles;
import id.kabar.notification.content.templates.BrandFolder;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.notification.content.templates.FixedAttachments;
import id.kabar.notification.content.templates.InvalidTemplate;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.templates.TemplateFolder;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the brands of a template folder, and compiles those that have changed. An invalid brand
 * does not affect the others. Not thread-safe.
 */
final class BrandLoader {

  private static final Logger log = LoggerFactory.getLogger(BrandLoader.class);

  private final Branding defaults;
  private final BuiltInTemplates builtIn;
  private final TemplateCatalog.Variables variables;
  private final AttachmentFiles shopFiles;
  private final Map<String, AttachmentFiles> brandFiles = new HashMap<>();

  BrandLoader(Branding defaults, BuiltInTemplates builtIn, TemplateCatalog.Variables variables) {
    this.defaults = defaults;
    this.builtIn = builtIn;
    this.variables = variables;
    this.shopFiles = new AttachmentFiles(defaults.language());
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
