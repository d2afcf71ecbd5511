package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Verdict.Violation;
import id.kabar.serviceclient.ServiceClient;
import java.util.function.Supplier;

/** The history of a running stack, with its verdict. */
public record Observation(History history, Verdict verdict) {

  /**
   * Reads a stack. If it is at rest, reads it until two readings agree: the provider is read before
   * the databases, so a single one may lack the last calls.
   */
  public static Observation of(Supplier<History> stack, ServiceClient notificationService) {
    var replays = new AwaitedReplays(notificationService);
    Figures before = null;
    while (true) {
      History history = stack.get();
      Observation now = of(history.with(replays.in(history)));
      if (!now.verdict.isAtRest() || now.verdict.figures().equals(before)) {
        return now;
      }
      before = now.verdict.figures();
    }
  }

  public static Observation of(History history) {
    return new Observation(history, HistoryCheck.judge(history));
  }

  /** Counts the provider's emails that violate a guarantee and of which Kabar has no record. */
  public long foreignEmails() {
    return verdict.violations().stream()
        .map(Violation::story)
        .filter(story -> !story.isEmpty() && story.stream().allMatch(Delivery.class::isInstance))
        .distinct()
        .count();
  }
}
