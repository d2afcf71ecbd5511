package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;
import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints the result of {@code dead-letters replay}. */
final class ReplayReport {

  private ReplayReport() {}

  /**
   * @param report the response to the request
   * @param job the latest state of its job, if it has one
   */
  static void print(JsonNode report, JsonNode job) {
    Terminal.info(result(report, job));
    printCounts("Forced despite %s: %s.", report.path("forced"));
    printCounts("Skipped because of %s: %s.", report.path("refusals"));
    if (!report.path("refused").isEmpty()) {
      Table.print(report.path("refused"));
      long skipped = report.path("refusals").valueStream().mapToLong(JsonNode::asLong).sum();
      CutOff.of(report.path("refused"), skipped, "skipped dead letters");
    }
    if (report.path("notLookedAt").asLong(0) > 0) {
      Terminal.info(sentence(report, "Beyond the limit: {notLookedAt}."));
    }
  }

  private static String result(JsonNode report, JsonNode job) {
    if (report.path("dryRun").asBoolean(false)) {
      return "Would replay %s of %s."
          .formatted(text(report, "replayed"), DeadLetters.matches(report));
    }
    if (!job.isObject()) {
      return "Nothing was replayed, because no open dead letter matched.";
    }
    String state = text(job, "state");
    return state.equals("RUNNING")
        ? sentence(
            job, "Replay {id} has started. `kabar dead-letters jobs {id}` shows its progress.")
        : "Replay %s is %s: %s."
            .formatted(text(job, "id"), state.toLowerCase(Locale.ROOT), outcomes(job));
  }

  private static String outcomes(JsonNode job) {
    JsonNode queued = job.path("today");
    long notQueued =
        job.path("replayed").asLong(0) - queued.valueStream().mapToLong(JsonNode::asLong).sum();
    return Stream.of(
            Map.entry("sent", queued.path("RESOLVED").asLong(0)),
            Map.entry("being sent", queued.path("REPLAYED").asLong(0)),
            Map.entry("failed again", queued.path("OPEN").asLong(0)),
            Map.entry("discarded", queued.path("DISCARDED").asLong(0)),
            Map.entry("replaced by a new email or still unreadable", notQueued),
            Map.entry("skipped", job.path("refused").asLong(0)),
            Map.entry("left open", job.path("waiting").asLong(0)))
        .filter(each -> each.getValue() > 0)
        .map(each -> each.getValue() + " " + each.getKey())
        .collect(joining(", "));
  }

  private static void printCounts(String format, JsonNode byReason) {
    byReason.forEachEntry((reason, count) -> Terminal.info(format, reason, count));
  }
}
