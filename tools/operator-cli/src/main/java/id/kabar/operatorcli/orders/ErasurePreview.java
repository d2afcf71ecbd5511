package id.kabar.operatorcli.orders;

import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.output.Escapes;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServiceClient;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** What an erasure would end, and the operator's decisions about it. */
record ErasurePreview(JsonNode response) {

  private static final int MAX_LISTED = 20;

  private static final String FORMER =
      "These were corrected or resent to another address, so they may belong to another person:";
  private static final String IN_DOUBT =
      "If a correction has failed, Kabar cannot keep its order: resolve the correction first, or use --all.";
  private static final String UNFINISHED =
      "These orders are unpaid or unshipped, and get no more emails after the erasure:";

  static ErasurePreview of(ServiceClient orders, String address, boolean formerOnly) {
    Map<String, ?> request = Map.of("address", address, "formerOnly", formerOnly);
    return new ErasurePreview(
        Terminal.showingTime("Searching", () -> orders.post("/erasures/preview", request)));
  }

  boolean hasFormer() {
    return !response.path("former").isEmpty();
  }

  /** Returns whether the operator keeps the orders that only formerly had the address. */
  boolean asksToKeep(UnaryOperator<String> prompt) {
    String question =
        "Type keep to erase only the address from them, or erase to erase them too and stop their emails: ";
    return switch (ask(prompt, list(FORMER, response.path("former")), question)) {
      case "keep" -> true;
      case "erase" -> false;
      default ->
          throw new IllegalArgumentException(
              "Nothing was erased. Repeat the command, and type keep or erase.");
    };
  }

  /** For a script, which cannot answer that question. */
  IllegalArgumentException choiceRequired() {
    return new IllegalArgumentException(
        list(FORMER, response.path("former"))
            + "\nNothing was erased. Add --former-only to erase only the address from them, or --all to erase them too and stop their emails.\n"
            + IN_DOUBT);
  }

  void confirmUnfinished(UnaryOperator<String> prompt) {
    JsonNode unfinished = response.path("unfinished");
    if (!unfinished.isEmpty()
        && !ask(prompt, list(UNFINISHED, unfinished), "Type erase to continue: ").equals("erase")) {
      throw new IllegalArgumentException("Nothing was erased.");
    }
  }

  void print(Erase.Scope scope) {
    Terminal.info(
        "The erasure would cover %s and %s.",
        Terminal.plural(response.required("orders").asLong(), "order"),
        Terminal.plural(response.required("emails").asLong(), "requested email"));
    if (hasFormer()) {
      Terminal.caution("%s", Terminal.lines(list(FORMER, response.path("former"))));
      if (scope.isChosen()) {
        Terminal.info(scope.formerOnly ? "They would be kept." : "They would be erased too.");
      } else {
        Terminal.info("--former-only keeps them, and --all erases them too. %s", IN_DOUBT);
      }
    }
    printUnfinished(response, MAX_LISTED);
    Terminal.info("Nothing was erased. The shop's outbox and waiting emails were not searched.");
  }

  /** Lists all orders of order-service's result, because no later command finds them again. */
  static void printUnfinished(JsonNode erased) {
    printUnfinished(erased, Integer.MAX_VALUE);
  }

  private static void printUnfinished(JsonNode response, int limit) {
    if (!response.path("unfinished").isEmpty()) {
      Terminal.caution("%s", Terminal.lines(list(UNFINISHED, response.path("unfinished"), limit)));
    }
  }

  private static String ask(UnaryOperator<String> prompt, String list, String question) {
    return prompt.apply(list + "\n" + question).strip().toLowerCase(Locale.ROOT);
  }

  private static String list(String heading, JsonNode subjects) {
    return list(heading, subjects, MAX_LISTED);
  }

  private static String list(String heading, JsonNode subjects, int limit) {
    int omitted = subjects.size() - limit;
    String end = omitted > 0 ? "\n  and " + omitted + " more, which --dry-run --json lists" : "";
    return subjects
        .valueStream()
        .limit(limit)
        .map(ErasurePreview::describe)
        .map(Escapes::line)
        .collect(joining("\n  ", heading + "\n  ", end));
  }

  private static String describe(JsonNode subject) {
    return subject.hasNonNull("kind")
        ? "email " + subject.path("kind").asString() + " " + subject.path("key").asString()
        : "order "
            + subject.path(subject.hasNonNull("orderNumber") ? "orderNumber" : "id").asString();
  }
}
