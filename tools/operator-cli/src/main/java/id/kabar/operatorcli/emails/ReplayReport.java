package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import tools.jackson.databind.JsonNode;

/** Prints the result of {@code dead-letters replay}. */
final class ReplayReport {

  private ReplayReport() {}

  /**
   * @param report the response to the request
   * @param job the latest state of its job, if it has one
   */
  static void print(JsonNode report, JsonNode job) {
    Terminal.info("%s", result(report, job));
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
    if (text(job, "state").equals("RUNNING")) {
      return sentence(
          job, "Replay {id} has started. `kabar dead-letters jobs {id}` shows its progress.");
    }
    return sentence(job, "Replay {id} is {summary}.");
  }

  private static void printCounts(String format, JsonNode byReason) {
    byReason.forEachEntry((reason, count) -> Terminal.info(format, reason, count));
  }
}
