package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.AwaitedReplay;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Verdict.Violation;
import id.kabar.serviceclient.ServiceClient;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** The history of a running stack, with its verdict. */
public record Observation(History history, Verdict verdict) {

  private static final String OPEN_DEAD_LETTERS = "/dead-letters?state=OPEN&limit=100";

  /**
   * Reads a stack, and reads it again if it is at rest: the provider is read before the databases,
   * so the first history may lack the last calls.
   */
  public static Observation of(Supplier<History> stack, ServiceClient notificationService) {
    Observation first = of(withAwaitedReplays(stack.get(), notificationService));
    return first.verdict.isAtRest()
        ? of(withAwaitedReplays(stack.get(), notificationService))
        : first;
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

  /**
   * Only the service can tell which dead letters it will replay, because its settings decide. One
   * that it has replayed since the history was read counts too.
   */
  private static History withAwaitedReplays(History history, ServiceClient notificationService) {
    List<String> accepted =
        EmailState.expectedEmails(history).stream()
            .filter(id -> history.all(DeadLetter.class, id).stream().anyMatch(it -> it.is("OPEN")))
            .filter(id -> EmailState.accepted(id, history) > 0)
            .toList();
    if (accepted.isEmpty()) {
      return history;
    }
    Set<String> manual = withoutAutomaticReplay(notificationService);
    return history.with(
        accepted.stream().filter(id -> !manual.contains(id)).map(AwaitedReplay::new).toList());
  }

  private static Set<String> withoutAutomaticReplay(ServiceClient notificationService) {
    Set<String> events = new HashSet<>();
    String path = OPEN_DEAD_LETTERS;
    while (true) {
      JsonNode page = notificationService.get(path);
      page.required("letters")
          .valueStream()
          .filter(letter -> !letter.required("redrivesItself").asBoolean())
          .forEach(letter -> events.add(letter.path("eventId").asString("")));
      if (!page.hasNonNull("next")) {
        return events;
      }
      path = OPEN_DEAD_LETTERS + "&after=" + page.required("next").asLong();
    }
  }
}
