package id.kabar.notification.operations.alerts;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the condition of an alert holds. A condition that cannot be determined has none.
 *
 * @param detail sentences for the message, made only of constants and counts
 * @param cause the detail for operators only, which may quote a provider or a database
 * @param delay null unless the condition delays emails
 */
record Observation(Alert alert, boolean holds, String detail, String cause, @Nullable Delay delay) {

  /**
   * How a condition delays emails.
   *
   * @param since null if nothing records when it began
   * @param atProvider whether the emails wait for the provider
   */
  record Delay(@Nullable Instant since, boolean atProvider, String fix) {}

  Observation(Alert alert, boolean holds, String detail) {
    this(alert, holds, detail, detail, null);
  }

  static Observation counted(Alert alert, String label, long count) {
    return new Observation(alert, count > 0, label + ": " + count + ".");
  }

  static Observation ofLoop(Alert alert, List<String> failures) {
    return new Observation(alert, !failures.isEmpty(), "Emails wait until this is fixed.")
        .delaying(null, String.join(" ", failures));
  }

  /** Notes that emails are delayed if the condition holds. */
  Observation causing(Delay delay, String cause) {
    return holds ? new Observation(alert, true, detail, cause, delay) : this;
  }

  Observation delaying(@Nullable Instant since, String cause) {
    return causing(new Delay(since, false, alert.advice()), cause);
  }

  Observation delaying(@Nullable Instant since) {
    return delaying(since, detail);
  }
}
