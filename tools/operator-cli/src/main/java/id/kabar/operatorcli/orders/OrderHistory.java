package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.localTime;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.emails.DeadLetterList;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Prints the history of an order or of a requested email. */
final class OrderHistory {

  /** By email id, the label that links a line to its row in the table if there are several. */
  private final Map<String, String> labels = new HashMap<>();

  private OrderHistory() {}

  static void print(JsonNode order) {
    new OrderHistory().printHistory(order);
  }

  private void printHistory(JsonNode order) {
    Terminal.title("%s", Table.sentence(order, titleOf(order)));
    if (order.hasNonNull("dataExpiredAt") && !order.hasNonNull("key")) {
      Terminal.caution(
          "The customer's data expired on %s. Later emails need an address: use --correct-address.",
          localTime(order, "dataExpiredAt"));
    }
    if (order.path("steps").findValuesAsString("step").contains("REPORT_REJECTED")) {
      Terminal.caution("Kabar rejected a report from the shop, so it caused no email.");
    }
    printEmails(order.path("emails"), order.hasNonNull("key"));
    for (JsonNode step : order.path("steps")) {
      Terminal.info(
          "%s  %s%s%s",
          localTime(step, "at"),
          label(text(step, "email")),
          text(step, "text"),
          step.hasNonNull("detail") ? " (" + text(step, "detail") + ")" : "");
    }
    for (JsonNode wait : order.path("waits")) {
      Terminal.caution("%sWaiting for %s", label(text(wait, "email")), text(wait, "why"));
    }
    if (order.path("addressReplaced").asBoolean(false)) {
      Terminal.caution(
          "The address that you entered has already been replaced. The order now has %s, so check which one is right.",
          text(order, "customer"));
    }
    if (order.hasNonNull("note")) {
      Terminal.caution("%s", text(order, "note"));
    }
  }

  private void printEmails(JsonNode emails, boolean standalone) {
    Table table = new Table("#", "KIND", "STATE", "SINCE", "EMAIL ID");
    for (int number = 1; number <= emails.size(); number++) {
      JsonNode email = emails.get(number - 1);
      String kind =
          text(email, "kind")
              + (email.hasNonNull("key") ? " '" + text(email, "key") + "'" : "")
              + (email.hasNonNull("copyOf") ? ", shop's copy" : "")
              + (email.path("ccOrBcc").asBoolean(false) ? ", Cc or Bcc" : "")
              + (email.hasNonNull("resendOf") ? ", resent" : "")
              + (isOriginal(email) && email.hasNonNull("otherRecipient")
                  ? ", to " + text(email, "otherRecipient")
                  : "");
      String state = text(email, text(email, "nextActor").equals("KABAR") ? "situation" : "state");
      table.row(number, kind, state, localTime(email, "at"), text(email, "id"));
      if (emails.size() > 1 && email.hasNonNull("id")) {
        labels.put(text(email, "id"), "#" + number + " ");
      }
    }
    if (emails.isEmpty()) {
      Terminal.info("No email is recorded.");
    } else {
      emails.forEach(it -> printSummary(it, it.equals(emails.get(emails.size() - 1))));
      Terminal.info("");
      table.print();
      emails
          .valueStream()
          .filter(OrderHistory::isOriginal)
          .forEach(email -> printContent(email, standalone));
      Terminal.info("");
    }
  }

  /** The state says enough about an earlier email that was sent or delivered. */
  private void printSummary(JsonNode email, boolean last) {
    if (email.hasNonNull("summary")
        && (last
            || email.path("beforeCorrection").asBoolean(false)
            || email.path("duringCorrection").asBoolean(false)
            || !List.of("SENT", "DELIVERED").contains(text(email, "situation")))) {
      String until =
          email.hasNonNull("until") ? " Waiting until " + localTime(email, "until") + "." : "";
      Terminal.info("%s%s", label(text(email, "id")), text(email, "summary") + until);
      DeadLetterList.printLogClues(email);
    }
  }

  private static boolean isOriginal(JsonNode email) {
    return !email.hasNonNull("copyOf") && !email.hasNonNull("resendOf");
  }

  private void printContent(JsonNode email, boolean standalone) {
    if (email.hasNonNull("dataExpiredAt")) {
      Terminal.info(
          "%sThe %s's data expired on %s, so this email cannot be resent.",
          label(text(email, "id")),
          standalone || email.hasNonNull("otherRecipient") ? "recipient" : "customer",
          localTime(email, "dataExpiredAt"));
    }
    if (email.hasNonNull("subject")) {
      Terminal.info(
          "%sSubject: %s",
          label(text(email, "id")), Table.shortened(text(email, "subject"), Integer.MAX_VALUE));
    }
    for (JsonNode file : email.path("attachments")) {
      String stored =
          file.hasNonNull("name")
              ? "{name} ({contentType}, {size} bytes)"
              : "{contentType}, {size} bytes";
      Terminal.info(
          "%sAttachment: %s",
          label(text(email, "id")),
          Table.sentence(
              file,
              file.path("available").asBoolean() ? stored : "{contentType}, no longer stored"));
    }
  }

  private String label(String emailId) {
    return labels.getOrDefault(emailId, "");
  }

  /** A template for {@link Table#sentence}. */
  static String emailName(JsonNode email) {
    return (text(email, "kind").equals("message") ? "message" : "{kind} email")
        + (email.hasNonNull("key") ? " '{key}'" : "");
  }

  private static String titleOf(JsonNode order) {
    if (order.hasNonNull("key")) {
      return emailName(order) + " ({orderId}) to {customer}";
    }
    if (order.hasNonNull("orderNumber")) {
      return "Order {orderNumber} ({orderId}) of {customer}";
    }
    // While order-service is unavailable, it is unknown whether the id is an order's.
    return order.hasNonNull("customer") ? "Order {orderId} of {customer}" : "History of {orderId}";
  }
}
