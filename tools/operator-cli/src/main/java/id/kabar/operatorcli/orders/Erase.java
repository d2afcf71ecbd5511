package id.kabar.operatorcli.orders;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "erase",
    aliases = "forget",
    description = {
      "Erase a customer's personal data from both databases.",
      "The orders remain, anonymized, and waiting emails are not sent. Lists the copies that it cannot erase. Safe to repeat."
    })
public final class Erase implements Callable<Integer> {

  private static final List<String> COUNTS =
      List.of(
          "/orderService/orders",
          "/orderService/emails",
          "/orderService/events",
          "/orderService/answers",
          "/notificationService/waiting",
          "/notificationService/letters");

  @Mixin private OperatorCall call = new OperatorCall();

  @Option(names = "--address", required = true, description = "The customer's email address.")
  private String address = "";

  @Option(names = "--require-match", description = "Exit with 1 if nothing matched the address.")
  private boolean requireMatch;

  @Override
  public Integer call() {
    try (Deployment deployment = call.deployment()) {
      ObjectNode result =
          erase(
              deployment.operator(OperatorApi.ORDER_SERVICE),
              deployment.operator(OperatorApi.NOTIFICATION_SERVICE));
      boolean matched = COUNTS.stream().anyMatch(count -> result.at(count).asLong(0) > 0);
      call.print(result.put("matched", matched), this::print);
      return requireMatch && !matched ? 1 : 0;
    }
  }

  private ObjectNode erase(ServiceClient orders, ServiceClient notifications) {
    // First, because this alone stops the emails, also of a notification-service that starts later.
    JsonNode erased = orders.post("/erasures", Map.of("address", address));
    ObjectNode request = JsonMapper.shared().createObjectNode();
    request.set("addresses", erased.required("addresses"));
    ArrayNode ids = request.putArray("orders");
    erased.required("orderIds").forEach(ids::add);
    erased.path("emailIds").forEach(ids::add);
    ObjectNode result = JsonMapper.shared().createObjectNode();
    result.set("orderService", erased);
    try {
      return result.set("notificationService", notifications.post("/erasures", request));
    } catch (ServerFailed e) {
      throw new ServerFailed(
          "The orders were erased, but the erasure is incomplete: %s%nTo finish it, POST this to /erasures of notification-service: %s"
              .formatted(e.getMessage(), request),
          e);
    }
  }

  private void print(JsonNode result) {
    if (!result.path("matched").asBoolean()) {
      Terminal.caution(
          "Nothing matched %s, so nothing was erased. Check the spelling; the customer may already have been erased.",
          address);
      return;
    }
    Terminal.good(
        Table.sentence(
            result,
            "Erased from {orderService/orders} orders, {orderService/events} events, {orderService/answers} stored responses, {notificationService/waiting} waiting emails and {notificationService/letters} dead letters."));
    if (result.at("/orderService/emails").asLong(0)
            + result.at("/orderService/attachments").asLong(0)
        > 0) {
      Terminal.good(
          Table.sentence(
              result,
              "Also erased {orderService/emails} requested emails and {orderService/attachments} attachments."));
    }
    Terminal.info("Copies remain until they expire:");
    for (var topic : result.at("/notificationService/keptInTopicsUntil").properties()) {
      Terminal.info("  Kafka, %s: %s", topic.getKey(), topic.getValue().asString());
    }
    Terminal.info("  the email provider, backups and your own logs: according to their retention");
    Terminal.info(
        "If the customer has just paid, an email may be in flight: repeat this command in a minute.");
  }
}
