package id.kabar.notification.content.preview;

import id.kabar.notification.content.brands.Branding;
import id.kabar.notification.content.brands.Templates;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.operators.diagnostics.Diagnostic;

/** The check of the templates, wired without Spring. */
public final class GivenPreview {

  private GivenPreview() {}

  public static Diagnostic diagnostic(Templates templates, EmailKinds kinds, Branding branding) {
    return new TemplateDiagnostic(templates, kinds, branding);
  }
}
