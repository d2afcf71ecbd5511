package id.kabar.faulttesting.history;

import id.kabar.faulttesting.history.Fact.AwaitedReplay;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.operatorcli.orders.ReconciliationWatch;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds the accepted emails that notification-service will queue again automatically. Its settings
 * decide that, so the databases cannot show it.
 */
record AwaitedReplays(ServiceClient notificationService) {

  private static final String OPEN_DEAD_LETTERS = "/dead-letters?state=OPEN&limit=100";

  List<AwaitedReplay> in(History history) {
    Set<String> deadLettered = new HashSet<>();
    Set<String> unrecorded = new HashSet<>(); // as after a restore
    for (String id : EmailState.expectedEmails(history)) {
      if (EmailState.accepted(id, history) == 0) {
        continue;
      }
      if (history.all(DeadLetter.class, id).stream().anyMatch(it -> it.is("OPEN"))) {
        deadLettered.add(id);
      } else if (!history.has(ProcessedEvent.class, id)) {
        unrecorded.add(id);
      }
    }
    if (!deadLettered.isEmpty()) {
      // This keeps those that were replayed after the history was read.
      deadLettered.removeAll(withoutAutomaticReplay());
    }
    if (!unrecorded.isEmpty() && isRecoveryOver()) {
      unrecorded.clear();
    }
    return Stream.concat(deadLettered.stream(), unrecorded.stream())
        .map(AwaitedReplay::new)
        .toList();
  }

  private boolean isRecoveryOver() {
    var reconciliation = new ReconciliationWatch(notificationService, "");
    return reconciliation.awaitCaughtUp(Duration.ofSeconds(30))
        || reconciliation.report().path("state").asString().equals("DISABLED");
  }

  private Set<String> withoutAutomaticReplay() {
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
