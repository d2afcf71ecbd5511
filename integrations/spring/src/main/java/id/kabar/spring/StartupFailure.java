package id.kabar.spring;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Stops the application with Spring Boot's report of a cause and its fix. */
final class StartupFailure extends IllegalStateException {

  private final String description;
  private final String action;

  StartupFailure(String description, String action) {
    super(description + " " + action);
    this.description = description;
    this.action = action;
  }

  static final class Analyzer extends AbstractFailureAnalyzer<StartupFailure> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, StartupFailure cause) {
      return new FailureAnalysis(cause.description, cause.action, cause);
    }
  }
}
