package id.kabar.notification.content.preview;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.EventData;
import id.kabar.notification.content.brands.Brand;
import id.kabar.notification.content.brands.Branding;
import id.kabar.notification.content.brands.Brands;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.content.kinds.Examples;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.variables.TemplateVariables;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.util.HtmlUtils;

/**
 * Reports the problems of the template folder, and renders examples to find those that loading does
 * not reveal.
 */
@Component
class TemplateDiagnostic implements Diagnostic {

  private final Templates templates;
  private final Map<String, Map<String, Object>> minimalExamples = new TreeMap<>();

  TemplateDiagnostic(Templates templates, EmailKinds kinds, Branding branding) {
    this.templates = templates;
    for (EmailKind kind : kinds.all()) {
      minimalExamples.put(
          kind.name(),
          TemplateVariables.of(kind, new EventData(Examples.minimal(kind)), branding.variables()));
    }
  }

  @Override
  public String name() {
    return "templates";
  }

  @Override
  public List<Finding> run() {
    templates.reload();
    Brands current = templates.brands();
    List<Finding> findings = new ArrayList<>(templates.problems());
    if (findings.stream().noneMatch(it -> it.severity() == Severity.ERROR)) {
      findings.addFirst(Finding.ok(summary(current)));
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

  private String summary(Brands current) {
    Path folder = templates.folder();
    if (folder == null) {
      return "The built-in templates are in use";
    }
    TemplateCatalog catalog = current.shop().catalog();
    Set<String> folderKinds = new TreeSet<>(catalog.kinds());
    folderKinds.removeAll(minimalExamples.keySet());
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
