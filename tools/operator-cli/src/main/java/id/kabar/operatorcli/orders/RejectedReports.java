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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

@Command(
    name = "rejected",
    description = {
      "List or dismiss the shop's reports that Kabar has rejected.",
      "A rejected payment, refund or shipment caused no email. It is listed until the shop reports it successfully."
    })
public final class RejectedReports implements Runnable {

  @Mixin private OperatorCall call = new OperatorCall();

  @Option(
      names = "--dismiss",
      paramLabel = "ID",
      arity = "1..*",
      description =
          "Remove these reports from the list, and dismiss their failed rows in the shop's outbox. No email is sent.")
  private List<Long> dismissed = List.of();

  @Override
  public void run() {
    if (dismissed.isEmpty()) {
      call.execute("/reconciliation", RejectedReports::fetch, RejectedReports::printOrNone);
      return;
    }
    try (Deployment deployment = call.deployment()) {
      ServiceClient orders = deployment.operator(OperatorApi.ORDER_SERVICE);
      for (long id : dismissed) {
        call.print(
            orders.post("/rejected-reports/" + id + "/dismiss", Map.of()),
            _ -> Terminal.good("Dismissed rejected report %s.", id));
      }
    }
  }

  private static JsonNode fetch(ServiceClient notifications) {
    JsonNode rejected = notifications.get("/reconciliation").path("rejectedReports");
    if (!rejected.isObject()) {
      throw new ServerFailed(
          "notification-service cannot read the rejected reports from order-service; run `kabar doctor`.");
    }
    return rejected;
  }

  private static void printOrNone(JsonNode rejected) {
    if (rejected.path("open").asInt() == 0) {
      Terminal.good("No rejected report is open.");
    }
    print(rejected, Integer.MAX_VALUE);
  }

  /** Prints the newest reports, and how many others there are. */
  static void print(JsonNode rejected, int limit) {
    List<JsonNode> shown = rejected.path("reports").valueStream().limit(limit).toList();
    shown.forEach(report -> Terminal.caution("%s", describe(report)));
    int others = rejected.path("open").asInt(0) - shown.size();
    if (others > 0) {
      Terminal.caution("%s older rejected reports are not shown.", others);
    }
  }

  static String describe(JsonNode report) {
    String kind = report.path("kind").asString();
    String order = report.path("orderNumber").stringValue(report.path("orderId").stringValue(null));
    String label =
        report.path("emailReference").stringValueOpt().map(" with reference "::concat).orElse("");
    String withoutOrder = kind.equals("email") ? label : " of order (unknown)";
    return "Rejected report %s: %s%s%s, at %s (attempts: %s): %s"
        .formatted(
            report.path("id").asLong(),
            kind,
            report.path("reference").stringValueOpt().map(reference -> " " + reference).orElse(""),
            order == null ? withoutOrder : " of order " + order,
            Table.localTime(report, "lastAt"),
            report.path("attempts").asInt(),
            report.path("detail").asString());
  }
}
