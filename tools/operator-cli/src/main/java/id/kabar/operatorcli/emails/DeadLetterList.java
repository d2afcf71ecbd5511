package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.shortened;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Prints a page of dead letters within 120 columns; {@code show} and {@code --json} omit nothing.
 */
public final class DeadLetterList {

  private static final int WIDTH = 120;

  private DeadLetterList() {}

  static void print(JsonNode page) {
    List<JsonNode> copies = letters(page, true);
    List<JsonNode> others = letters(page, false);
    if (copies.isEmpty() || !others.isEmpty()) {
      printTable(others);
    }
    if (!copies.isEmpty()) {
      Terminal.title("The shop's copies");
      printTable(copies);
      Terminal.info(
          "To settle all copies at once: `dead-letters arrived --copies`, or `replay` or `discard` with that option.");
    }
    if (page.hasNonNull("next")) {
      Terminal.info("Next page: --after %s", Table.text(page, "next"));
    }
  }

  private static List<JsonNode> letters(JsonNode page, boolean copies) {
    return page.path("letters")
        .valueStream()
        .filter(letter -> letter.path("copy").asBoolean(false) == copies)
        .toList();
  }

  private static void printTable(List<JsonNode> letters) {
    Table table = new Table("ID", "STATE", "CAUSE", "LAST FAILED", "KIND", "ORDER OR KEY");
    for (JsonNode letter : letters) {
      String subject =
          Stream.of("orderNumber", "key").filter(letter::hasNonNull).findFirst().orElse("orderId");
      table.row(
          Table.text(letter, "id"),
          Table.text(letter, "state"),
          Table.text(letter, "cause"),
          Table.localTime(letter, "lastFailedAt"),
          shortened(Table.text(letter, "kind"), 17),
          shortened(Table.text(letter, subject), 36));
    }
    Iterator<String> lines = table.lines().iterator();
    Terminal.title("%s", lines.next());
    for (JsonNode letter : letters) {
      Terminal.info("%s", lines.next());
      Terminal.info(
          "%s",
          shortened(
              "    "
                  + letter.path("customer").stringValue("Unknown recipient")
                  + ": "
                  + Table.text(letter, "detail"),
              WIDTH));
      if (letter.path("mayHaveArrived").asBoolean(false)) {
        Terminal.info("    May have arrived.");
      }
      printLogClues(letter);
    }
    if (letters.isEmpty()) {
      Terminal.info("(none)");
    }
  }

  /** What to search the provider's log for, if the outcome of an email is unknown. */
  public static void printLogClues(JsonNode email) {
    if (email.hasNonNull("messageId")) {
      Terminal.info("    Message-ID: %s", Table.text(email, "messageId"));
      Terminal.info(
          "    Search for it together with the recipient, because the copies of an email share it.");
    }
    if (email.hasNonNull("rowAt")) {
      Terminal.info("    Time of its row: %s", Table.text(email, "rowAt"));
    }
  }
}
