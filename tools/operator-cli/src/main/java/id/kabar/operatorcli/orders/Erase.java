package id.kabar.operatorcli.orders;

import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.output.Times;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "erase",
    description = {
      "Erase a customer's personal data from both databases.",
      "The orders remain, pseudonymized, and waiting emails are not sent. Lists the copies that it cannot erase. Safe to repeat.",
      "On a terminal, it first asks about the orders that only formerly had the address, and about unpaid or unshipped ones.",
      "Elsewhere, it erases nothing if an order only formerly had the address, unless you add --former-only or --all."
    })
public final class Erase implements Callable<Integer> {

  private static final List<String> COUNTS =
      List.of(
          "/orderService/orders",
          "/orderService/emails",
          "/orderService/kept",
          "/orderService/rows",
          "/orderService/events",
          "/orderService/answers",
          "/notificationService/waiting",
          "/notificationService/letters");

  /** Leaves nearly all of the body that notification-service accepts for the kept ids. */
  private static final int SLICE = 10_000;

  private static final String RESPONSE_LOST =
      """
      The erasure may have finished in order-service, or may still be running. Repeat this command in either case.
      The repeat cannot find the orders and emails that are already erased, so it neither counts nor lists them, and may match nothing.
      Kabar still stops and erases their waiting emails. Support's reasons about emails that belong to other customers' orders can remain.""";

  @Mixin private OperatorCall call = new OperatorCall();

  @Option(names = "--address", required = true, description = "The customer's email address.")
  private String address = "";

  @Option(names = "--require-match", description = "Exit with 1 if nothing matched the address.")
  private boolean requireMatch;

  @Option(names = "--dry-run", description = "Show what it would erase, and change nothing.")
  private boolean dryRun;

  @ArgGroup private Scope scope = new Scope();

  static final class Scope {

    @Option(
        names = "--former-only",
        description =
            "Keep the orders and emails that now have another address, and erase only this address from them.")
    boolean formerOnly;

    @Option(
        names = "--all",
        description = "Also erase the orders and emails that now have another address.")
    private boolean all;

    boolean isChosen() {
      return formerOnly || all;
    }
  }

  @Override
  public Integer call() {
    if (dryRun && requireMatch) {
      throw new IllegalArgumentException(
          "--require-match needs an erasure, because --dry-run searches only the orders and requested emails.");
    }
    try (Deployment deployment = call.deployment()) {
      // A timeout would not stop order-service, and only its response has the erased ids.
      ServiceClient orders = deployment.operator(OperatorApi.ORDER_SERVICE).withTimeout(null);
      if (dryRun) {
        ErasurePreview preview = ErasurePreview.of(orders, address, scope.formerOnly);
        call.print(preview.response(), _ -> preview.print(scope));
        return 0;
      }
      ServiceClient notifications =
          deployment.operator(OperatorApi.NOTIFICATION_SERVICE).withTimeout(null);
      decide(orders, address, scope, terminal());
      ObjectNode result = Terminal.showingTime("Erasing", () -> erase(orders, notifications));
      boolean matched = COUNTS.stream().anyMatch(count -> result.at(count).asLong(0) > 0);
      call.print(result.put("matched", matched), this::print);
      return requireMatch && !matched ? 1 : 0;
    }
  }

  private Optional<UnaryOperator<String>> terminal() {
    return Optional.ofNullable(System.console())
        .filter(console -> console.isTerminal() && !call.printsJson())
        .map(console -> text -> String.valueOf(console.readLine("%s", text)));
  }

  /** Completes the scope, or throws. */
  static void decide(
      ServiceClient orders, String address, Scope scope, Optional<UnaryOperator<String>> terminal) {
    if (scope.isChosen() && terminal.isEmpty()) {
      return;
    }
    ErasurePreview preview = ErasurePreview.of(orders, address, scope.formerOnly);
    if (preview.hasFormer() && !scope.isChosen()) {
      scope.formerOnly = preview.asksToKeep(terminal.orElseThrow(preview::choiceRequired));
      scope.all = !scope.formerOnly;
      preview = scope.all ? preview : ErasurePreview.of(orders, address, true);
    }
    terminal.ifPresent(preview::confirmUnfinished);
  }

  private ObjectNode erase(ServiceClient orders, ServiceClient notifications) {
    // First, because this alone stops the emails, also of a notification-service that starts later.
    JsonNode erased = eraseInOrderService(orders);
    ObjectNode result = JsonMapper.shared().createObjectNode().set("orderService", erased);
    return result.set("notificationService", eraseInSlices(notifications, slices(erased)));
  }

  private JsonNode eraseInOrderService(ServiceClient orders) {
    ServiceClient.Response response;
    try {
      response =
          orders.call(
              "POST",
              "/erasures",
              scope.isChosen()
                  ? Map.of("address", address, "formerOnly", scope.formerOnly)
                  : Map.of("address", address));
      if (response.status() >= 500) { // such as a proxy's timeout
        response.orFail();
      }
    } catch (ServerFailed e) {
      throw switch (e.getCause()) {
        case ConnectException _, HttpConnectTimeoutException _ -> e; // nothing was sent
        case null, default -> new ServerFailed(e.getMessage() + "\n" + RESPONSE_LOST, e);
      };
    }
    return response.orFail().json();
  }

  /** Each has all kept ids, or it would erase a kept order's email that has the address. */
  private static List<ObjectNode> slices(JsonNode erased) {
    List<JsonNode> orders =
        Stream.concat(
                erased.required("orderIds").valueStream(), erased.path("emailIds").valueStream())
            .toList();
    List<ObjectNode> requests = new ArrayList<>();
    // Each event belongs to one of the emails, so there are never more events than orders.
    for (int first = 0; first == 0 || first < orders.size(); first += SLICE) {
      ObjectNode request = JsonMapper.shared().createObjectNode();
      request.set("addresses", erased.required("addresses"));
      orders.stream().skip(first).limit(SLICE).forEach(request.putArray("orders")::add);
      erased.path("keptIds").forEach(request.putArray("kept")::add);
      Stream<JsonNode> events = erased.path("emailEventIds").valueStream();
      events.skip(first).limit(SLICE).forEach(request.putArray("events")::add);
      requests.add(request);
    }
    return requests;
  }

  /** Returns the last response, with the counts of all. */
  private JsonNode eraseInSlices(ServiceClient notifications, List<ObjectNode> remaining) {
    ObjectNode total = JsonMapper.shared().createObjectNode();
    try {
      for (; !remaining.isEmpty(); remaining.removeFirst()) {
        ObjectNode response = notifications.post("/erasures", remaining.getFirst()).asObject();
        long waiting = total.path("waiting").asLong(0) + response.path("waiting").asLong(0);
        long letters = total.path("letters").asLong(0) + response.path("letters").asLong(0);
        total =
            response
                .put("waiting", waiting)
                .put("letters", letters)
                .put("matched", waiting + letters > 0);
      }
      return total;
    } catch (ServerFailed e) {
      throw new ServerFailed(
          "%s, but the erasure is incomplete: %s%nTo finish it, POST each of these lines to /erasures of notification-service:%n%s"
              .formatted(
                  scope.formerOnly ? "order-service erased the address" : "The orders were erased",
                  e.getMessage(),
                  remaining.stream().map(JsonNode::toString).collect(joining("\n"))),
          e);
    }
  }

  private void print(JsonNode result) {
    JsonNode pending = result.at("/orderService/shopOutboxPending");
    if (pending.isString()) {
      Terminal.caution(
          "The rows in the shop's outbox are not erased yet; Kabar retries automatically. %s",
          pending.asString());
    }
    if (!result.path("matched").asBoolean()) {
      Terminal.caution(
          pending.isString()
              ? "Nothing matched %s in Kabar's own tables."
              : "Nothing matched %s among the orders and emails. Check the spelling; the customer may already have been erased, or their standalone emails may have expired.",
          address);
      return;
    }
    printCounts(result.path("orderService"), result.path("notificationService"));
    ErasurePreview.printUnfinished(result.path("orderService"));
    long keys = result.at("/orderService/keysWithAddress").asLong(0);
    Terminal.info("Copies remain:");
    if (keys > 0) {
      Terminal.info("  keys, references and order numbers with the address: %s, permanently", keys);
    }
    printTopics(result.path("notificationService"));
    Terminal.info(
        "  the email provider, the mailbox of bounces, backups and your own logs: according to their retention");
    Terminal.info(
        "If the customer has just paid, an email may be in flight: repeat this command in a minute.");
  }

  private static void printTopics(JsonNode notifications) {
    for (var topic : notifications.path("keptInTopicsUntil").properties()) {
      String until = "until " + Times.exact(topic.getValue().asString());
      Terminal.info(
          "  Kafka, %s: %s",
          topic.getKey(),
          switch (notifications.path("topicRetentions").path(topic.getKey()).asString("")) {
            case "CHECKED" -> until;
            case "UNLIMITED" -> "indefinitely, because the topic has no time limit";
            default ->
                until
                    + ", if the topic has the retention in notification.topics and Kafka's default segment.ms (not checked)";
          });
    }
  }

  private static void printCounts(JsonNode orders, JsonNode notifications) {
    if (orders.path("emails").asLong(0) + orders.path("attachments").asLong(0) > 0) {
      Terminal.good(
          "Erased %s and %s.",
          count(orders.path("emails"), "requested email"),
          count(orders.path("attachments"), "attachment"));
    }
    boolean hasOrders = orders.path("orders").asLong(0) > 0;
    Terminal.good(
        "Erased from %s%s, %s, %s and %s.",
        hasOrders ? count(orders.path("orders"), "order") + ", " : "",
        count(orders.path("events"), "event"),
        count(orders.path("answers"), "stored response"),
        count(notifications.path("waiting"), "waiting email"),
        count(notifications.path("letters"), "dead letter"));
    long kept = orders.path("kept").asLong(0);
    if (kept > 0) {
      Terminal.good(
          "Kept %s %s, which may be another person's.",
          kept, kept == 1 ? "order or email" : "orders and emails");
    }
    if (orders.path("rows").asLong(0) > 0) {
      Terminal.good("Erased from %s of the shop's outbox.", count(orders.path("rows"), "row"));
    }
  }

  private static String count(JsonNode number, String noun) {
    return Terminal.plural(number.asLong(0), noun);
  }
}
