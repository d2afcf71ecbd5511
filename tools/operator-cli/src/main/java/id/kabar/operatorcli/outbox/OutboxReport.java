package id.kabar.operatorcli.outbox;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints {@code outbox status}: the result, and then the relay's figures. */
final class OutboxReport {

  private static final Map<String, String> WAKE_UP =
      Map.of("hears", "arriving", "deaf", "not arriving");

  private OutboxReport() {}

  static void print(JsonNode outbox) {
    Terminal.info("%s", sentence(outbox, result(outbox)));
    if (outbox.path("parked").asLong(0) > 0) {
      Terminal.info(sentence(outbox, "Parked events: {parked}. `kabar outbox parked` lists them."));
    }
    String wakeUp = text(outbox, "doorbell");
    Terminal.info("%n%-26s %s", "wake-up notifications", WAKE_UP.getOrDefault(wakeUp, wakeUp));
    Table.print(((ObjectNode) outbox).without("doorbell"));
  }

  private static String result(JsonNode outbox) {
    if (outbox.hasNonNull("paused")) {
      return "Publishing is paused by {paused/operator}: {paused/reason}";
    }
    if (outbox.hasNonNull("kafkaOutage")) {
      return "This relay cannot publish to Kafka (since {kafkaOutage/since}). Waiting events: {pending}.";
    }
    if (outbox.hasNonNull("databaseOutage")) {
      return "This relay cannot use the orders database (since {databaseOutage/since}): {databaseOutage/reason}. Waiting events: {pending}.";
    }
    if (outbox.path("due").asLong(0) > 0) {
      return "Waiting events: {pending}; the oldest that is due has waited {oldestDueSeconds} s.";
    }
    return outbox.path("pending").asLong(0) > 0
        ? "Waiting events: {pending}; none can be published now."
        : "No event waits in the outbox.";
  }
}
