package id.kabar.notification.content.brands;

import id.kabar.notification.content.kinds.CopyRecipients;
import id.kabar.notification.content.templates.BuiltInTemplates;
import id.kabar.operators.diagnostics.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what is wrong in the template folder, for the log and for {@code kabar doctor}. */
final class TemplateProblems {

  private static final String KEEPING =
      "Fix the file. Until then, emails use the previous templates";
  private static final String FAILS_RESTART = KEEPING + " and a restart fails.";

  private final Set<String> classKinds;
  private final BuiltInTemplates builtIn;
  private final CopyRecipients copies;

  TemplateProblems(Set<String> classKinds, BuiltInTemplates builtIn, CopyRecipients copies) {
    this.classKinds = classKinds;
    this.builtIn = builtIn;
    this.copies = copies;
  }

  /** {@code unreadable} is why the folder could not be read at the latest reload, or null. */
  List<Finding> of(Brands brands, @Nullable String unreadable) {
    List<Finding> problems = new ArrayList<>();
    if (unreadable != null) {
      problems.add(Finding.error(unreadable, FAILS_RESTART));
    }
    brands.all().forEach(brand -> addProblems(brand, brands.shop(), problems));
    for (String error : brands.errors().values()) {
      problems.add(
          Finding.error(
              error,
              "Until then, this brand's emails use its previous settings, if any, or wait."));
    }
    for (String kind : copies.unknown(brands.kinds())) {
      problems.add(
          Finding.warning(
              "email.kinds." + kind + ".copy-to names no kind of email",
              "Use one of " + String.join(", ", brands.kinds()) + ", or create its folder."));
    }
    return problems.stream().distinct().toList(); // a partial's error is that of many kinds
  }

  private void addProblems(Brand brand, Brand shop, List<Finding> problems) {
    brand.catalog().errors().forEach((kind, error) -> problems.add(invalidKind(kind, error, shop)));
    brand.attachments().errors().values().stream()
        .map(error -> Finding.error(error, "Until then, these emails are dead-lettered."))
        .forEach(problems::add);
    for (List<String> warnings :
        List.of(
            brand.branding().warnings(),
            brand.catalog().warnings(),
            brand.attachments().warnings(brand.catalog().kinds()))) {
      warnings.forEach(warning -> problems.add(Finding.warning(warning, "Fix or remove it.")));
    }
    Stream.concat(
            brand.branding().languages().stream(),
            Stream.of(brand.branding().language()).filter(builtIn::hasTranslation))
        .filter(language -> !brand.catalog().hasLanguage(language))
        .map(this::missingLanguage)
        .forEach(problems::add);
  }

  private Finding invalidKind(String kind, String error, Brand shop) {
    String fix = KEEPING + ", if any, or are dead-lettered.";
    if (!classKinds.contains(kind)) {
      return Finding.warning(error, fix);
    }
    return Finding.error(
        error, error.equals(shop.catalog().errors().get(kind)) ? FAILS_RESTART : fix);
  }

  private Finding missingLanguage(Locale language) {
    String code = language.getLanguage();
    return Finding.warning(
        "No email is in the language " + code,
        builtIn.hasTranslation(language)
            ? "To use the built-in translation, set EMAIL_LANGUAGES=" + code + "."
            : "Use a code such as de, or translate en/labels.properties into "
                + code
                + "/labels.properties.");
  }
}
