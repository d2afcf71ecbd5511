package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Prints the orders, emails and rejected reports of an address or a reference. */
final class FoundList {

  static final int MAX_SUBJECT_WIDTH = 48;

  private FoundList() {}

  static void print(JsonNode found) {
    JsonNode emails = found.path("emails");
    JsonNode rejected = found.path("otherRejectedReports");
    if ((emails.isEmpty() && rejected.isEmpty()) || !found.path("orders").isEmpty()) {
      Table.of(found.path("orders")).print();
    }
    if (!emails.isEmpty()) {
      Terminal.title((found.path("orders").isEmpty() ? "" : "\n") + "Requested emails");
      printEmails(emails);
    }
    rejected.forEach(report -> Terminal.caution("%s", RejectedReports.describe(report)));
  }

  private static void printEmails(JsonNode emails) {
    Table table = new Table("REQUESTED", "KIND OR SUBJECT", "RECIPIENT", "STATUS");
    for (JsonNode email : emails) {
      JsonNode latest = email.path("latest");
      String title = text(email, latest.hasNonNull("subject") ? "latest/subject" : "kind");
      table.row(
          Table.localTime(email, "createdAt"),
          Table.shortened(title, MAX_SUBJECT_WIDTH)
              + (latest.path("private").asBoolean(false) ? " (private)" : "")
              + Emails.origin(latest),
          text(email, latest.hasNonNull("recipient") ? "latest/recipient" : "to"),
          text(latest, "label")
              + (latest.path("needsAttention").asBoolean(false) ? " (needs attention)" : ""));
    }
    List<String> lines = table.lines();
    Terminal.title("%s", lines.getFirst());
    for (int i = 0; i < emails.size(); i++) {
      Terminal.info("%s%n    %s", lines.get(i + 1), identify(emails.get(i)));
    }
    Terminal.info("\nFor the history of one, repeat the command with its id.");
  }

  /** Omits a key with a hash or a UUID, as the packages generate it. */
  static String identify(JsonNode email) {
    return Table.sentence(
        email,
        (text(email, "key").matches(".*((?!\\d{16})[0-9a-f]{16}|(-[0-9a-f]{4}){4}[0-9a-f]{8}).*")
                ? "{id}  {kind}"
                : "{id}  {kind} '{key}'")
            + (email.hasNonNull("orderNumber") ? ", order {orderNumber}" : "")
            + (email.hasNonNull("reference") ? ", reference {reference}" : ""));
  }
}
