package id.kabar.notification.content;

import id.kabar.operators.diagnostics.Diagnostic;

/** The check of the templates, wired without Spring. */
public final class GivenPreview {

  private GivenPreview() {}

  public static Diagnostic diagnostic(Templates templates, EmailKinds kinds, Branding branding) {
    return new TemplateDiagnostic(templates, kinds, branding);
  }
}
