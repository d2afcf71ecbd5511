package id.kabar.localstack.command;

import static id.kabar.localstack.command.Table.sentence;

import id.kabar.localstack.Service;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "forget",
    description = {
      "Takes a customer's address and name out of all tables. His orders stay, without them.",
      "An email that still waits for him is not sent. Says what it cannot reach."
    })
final class Forget implements Runnable {

  @Mixin private OperatorCall call = new OperatorCall();

  @Option(names = "--address", required = true, description = "The customer's email address.")
  private String address = "";

  @Override
  public void run() {
    try (Site site = call.site()) {
      JsonNode orders =
          site.operator(Service.ORDER_SERVICE).post("/erasures", Map.of("address", address));
      JsonNode emails =
          site.operator(Service.NOTIFICATION_SERVICE)
              .post(
                  "/erasures",
                  Map.of(
                      "addresses",
                      orders.required("addresses"),
                      "orders",
                      orders.required("orderIds")));
      ObjectNode both = JsonMapper.shared().createObjectNode();
      both.set("orderService", orders);
      both.set("notificationService", emails);
      call.answer(both, Forget::print);
    }
  }

  private static void print(JsonNode answer) {
    Terminal.good(
        sentence(
            answer,
            "Forgotten in {orderService/orders} orders, {orderService/events} events,"
                + " {orderService/answers} kept answers, {notificationService/waiting} waiting"
                + " emails and {notificationService/letters} dead letters."));
    Terminal.say("Out of reach, and gone at the latest:");
    for (var topic : answer.at("/notificationService/keptInTopicsUntil").properties()) {
      Terminal.say("  Kafka, %s: %s", topic.getKey(), topic.getValue().asString());
    }
    Terminal.say("  the email provider, backups and your own logs: as they are set");
    Terminal.say(
        "An email of a payment of the last moments may still be under way: ask again then.");
  }
}
