package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.shortened;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.operatorcli.request.PointInTime;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The support page's list of emails. */
@Command(
    name = "emails",
    description = {
      "List recent emails, newest first, or those that need attention.",
      "`kabar order` shows the emails for a value of the column ORDER OR KEY."
    })
public final class Emails implements Runnable {

  /** The length of an id. With these limits, a row fits into a terminal. */
  private static final int MAX_NAME_WIDTH = 36;

  private static final int MAX_WIDTH = 24;

  @Mixin private OperatorCall call = new OperatorCall();

  @Mixin private Filter filter = new Filter();

  @Parameters(
      arity = "0..1",
      paramLabel = "TEXT",
      description = "Search as the support page does, such as by the beginning of an address.")
  private @Nullable String search;

  static final class Filter extends OperatorCall.Request {
    @Option(
        names = "--attention",
        description = "List only what a person must act on, and the open rejected reports.")
    @Nullable Boolean attention;

    @Option(
        names = "--refused",
        description =
            "List only emails that are retried after a refusal that several recipients got.")
    @Nullable Boolean refused;

    @Option(
        names = "--state",
        description =
            "Filter by state: WAITING, SENDING, SENT, DELIVERED, BOUNCED, DEAD_LETTER, MISSING, DISCARDED, EXPIRED, ERASED or PRUNED.")
    @Nullable String state;

    @Option(names = "--kind", description = "Filter by kind of email, such as receipt.")
    @Nullable String kind;

    @Option(
        names = "--since",
        description = "Received at or after this time: " + PointInTime.EXAMPLES + ".")
    @Nullable Instant since;

    @Option(names = "--until", description = "Received before this time.")
    @Nullable Instant until;

    @Option(names = "--limit", description = "Page size, up to 100 (default: ${DEFAULT-VALUE}).")
    int limit = 20;

    @Option(
        names = "--after",
        paramLabel = "NEXT",
        description = "Continue with the value that the previous page printed.")
    @Nullable String after;
  }

  @Override
  public void run() {
    if (search == null) {
      call.get("/emails" + filter.query(), Emails::print);
    } else if (filter.query().equals(new Filter().query())) {
      call.get(Matches.pathFor(search), Emails::printFound);
    } else {
      throw new IllegalArgumentException("A search has no filters. Omit them, or the text.");
    }
  }

  private static void printFound(JsonNode found) {
    String matches = Matches.describe(found).strip();
    Terminal.printLines(matches.isEmpty() ? "No order or email matches." : matches);
    if (!found.path("partialAddresses").asBoolean(false)) {
      Terminal.info("Only whole addresses were compared.");
    }
    printRemarks(found);
    CutOff.ifMore(found, "moreRejectedReports", "rejected reports");
  }

  private static void print(JsonNode page) {
    Table table = new Table("RECEIVED", "KIND OR SUBJECT", "ORDER OR KEY", "RECIPIENT", "STATUS");
    for (JsonNode email : page.path("emails")) {
      table.row(
          Table.localTime(email, "at"),
          (email.hasNonNull("subject")
                  ? shortened(text(email, "subject"), MAX_NAME_WIDTH)
                  : shortened(text(email, "kind"), MAX_WIDTH))
              + origin(email),
          name(email),
          shortened(text(email, "recipient"), MAX_WIDTH),
          text(email, "label"));
    }
    table.print();
    printRemarks(page);
  }

  private static void printRemarks(JsonNode page) {
    for (JsonNode report : page.path("rejectedReports")) {
      Terminal.caution(
          "Rejected report %s%s, at %s:%n  %s",
          text(report, "id"),
          report.hasNonNull("orderNumber") ? " of order " + text(report, "orderNumber") : "",
          Table.localTime(report, "at"),
          text(report, "detail"));
    }
    if (page.hasNonNull("note")) {
      Terminal.caution("%s", text(page, "note"));
    }
    if (page.hasNonNull("next")) {
      Terminal.info("For older emails, add --after %s", text(page, "next"));
    }
  }

  static String origin(JsonNode email) {
    if (email.path("copy").asBoolean(false)) {
      return " (copy)";
    }
    return (email.path("ccOrBcc").asBoolean(false) ? " (Cc or Bcc)" : "")
        + (email.path("resend").asBoolean(false) ? " (resent)" : "")
        + (email.path("beforeCorrection").asBoolean(false) ? " (old address)" : "")
        + (email.path("duringCorrection").asBoolean(false) ? " (or the address before it)" : "");
  }

  /** A shortened number would not lead to the history, so the id takes its place. */
  private static String name(JsonNode email) {
    for (String field : List.of("orderNumber", "reference", "key")) {
      if (email.hasNonNull(field) && text(email, field).length() <= MAX_NAME_WIDTH) {
        return text(email, field);
      }
    }
    return text(email, "orderId");
  }
}
