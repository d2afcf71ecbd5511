package id.kabar.notification.provider;

import org.jspecify.annotations.Nullable;

/** The provider did not confirm that it accepted an email. */
public final class EmailNotSent extends RuntimeException {

  private final transient FailureReport report;
  private final @Nullable String advice;

  public EmailNotSent(FailureReport report) {
    this(report, null);
  }

  /** With advice that is more specific than the report's settings, and is never stored. */
  public EmailNotSent(FailureReport report, @Nullable String advice) {
    super(report.masked());
    this.report = report;
    this.advice = advice;
  }

  public FailureReport report() {
    return report;
  }

  /** What an operator who tests the provider should check. */
  public @Nullable String whatToCheck() {
    return advice != null ? advice : report.settings();
  }

  /** The same failure with another text in its report. */
  public EmailNotSent withText(String text) {
    return new EmailNotSent(report.withText(text), advice);
  }
}
