package id.kabar.notification.content.preview;

import id.kabar.notification.content.brands.Brand;
import id.kabar.notification.content.brands.Brands;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.templates.EmailTemplate;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.ModelAndView;

/** Serves the template gallery and lists its kinds. {@link EmailController} renders them. */
@RestController
class TemplateGallery {

  private final EmailKinds kinds;
  private final Templates templates;

  TemplateGallery(EmailKinds kinds, Templates templates) {
    this.kinds = kinds;
    this.templates = templates;
  }

  record KindList(List<KindTemplates> kinds, String defaultLanguage, List<String> brands) {}

  /**
   * The templates of one kind of email.
   *
   * @param languages those with usable templates
   * @param withoutExample the languages of a folder kind that have no example.json
   * @param templateError why the kind's latest templates are not in use
   */
  record KindTemplates(
      String name,
      boolean folderKind,
      List<String> languages,
      List<String> withoutExample,
      @Nullable String templateError) {}

  @Operation(hidden = true)
  @GetMapping("/templates/")
  ModelAndView page() {
    return new ModelAndView("forward:/templates/index.html");
  }

  @Operation(operationId = "listKinds", summary = "List the kinds of email and their languages")
  @GetMapping("/email/kinds")
  KindList list(@RequestParam(required = false) @Nullable String brand) {
    templates.reload(); // show a folder that was created a moment ago
    Brands brands = templates.brands();
    Brand shown = brands.find(brand).orElse(brands.shop()); // the preview explains an unusable one
    return new KindList(
        shown.kinds().stream()
            .map(kind -> describe(kind, shown, brands.find(brand).isPresent() ? brand : null))
            .toList(),
        shown.branding().language().toLanguageTag(),
        brands.names());
  }

  private KindTemplates describe(String kind, Brand shown, @Nullable String brand) {
    boolean folderKind = kinds.named(kind).isEmpty();
    List<EmailTemplate> all = shown.catalog().inAllLanguages(kind);
    return new KindTemplates(
        kind,
        folderKind,
        languages(all.stream()),
        languages(all.stream().filter(template -> folderKind && template.example() == null)),
        templates.error(brand, kind).orElse(null));
  }

  private static List<String> languages(Stream<EmailTemplate> templates) {
    return templates.map(each -> each.language().toLanguageTag()).distinct().sorted().toList();
  }
}
