package id.kabar.localstack.command;

import static id.kabar.localstack.command.Table.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(
    name = "order",
    description = {
      "Where the email of an order is, from the payment to the customer's mailbox, and what it"
          + " waits for.",
      "With --resend the customer gets another one."
    })
final class Order implements Runnable {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  @Mixin private OperatorCall call = new OperatorCall();

  @Parameters(paramLabel = "ID|ADDRESS", description = "The order's id, or its customer's address.")
  private String wanted = "";

  @Option(names = "--full", description = "Shows the customer's address, which is noted.")
  private boolean full;

  /** As the service is asked. */
  static final class SendAgain extends OperatorCall.Request {
    @Option(names = "--to", description = "With --resend: to another address than the order's.")
    @Nullable String to;

    @Option(names = "--reason", description = "With --resend: why, for the record.")
    @Nullable String reason;
  }

  @Option(names = "--resend", description = "Sends the email again.")
  private boolean resend;

  @Mixin private SendAgain again = new SendAgain();

  @Override
  public void run() {
    String path = "/orders/" + URLEncoder.encode(wanted, UTF_8);
    if (resend) {
      if (again.reason == null) {
        throw new IllegalArgumentException("--resend needs a --reason");
      }
      call.post(path + "/emails", again, Order::print);
    } else if (again.to != null || again.reason != null) {
      throw new IllegalArgumentException("Nothing was sent: --to and --reason need --resend");
    } else if (wanted.contains("@")) {
      call.get(
          "/orders?customer=" + URLEncoder.encode(wanted, UTF_8),
          found -> Table.of(found.path("orders")).print());
    } else {
      call.get(path + (full ? "?full=true" : ""), Order::print);
    }
  }

  private static void print(JsonNode order) {
    Terminal.title("Order %s of %s", text(order, "orderId"), text(order, "customer"));
    for (JsonNode step : order.path("steps")) {
      Terminal.say("%s  %s", time(step, "at"), text(step, "text"));
    }
    for (JsonNode waits : order.path("waits")) {
      boolean known = waits.path("until").isString();
      Terminal.caution(
          "It waits for %s%s", text(waits, "why"), known ? ", until " + time(waits, "until") : "");
    }
    if (order.path("note").isString()) {
      Terminal.caution("%s", text(order, "note"));
    }
  }

  /** On this machine's clock. */
  private static String time(JsonNode node, String field) {
    return TIME.format(Instant.parse(text(node, field)));
  }
}
