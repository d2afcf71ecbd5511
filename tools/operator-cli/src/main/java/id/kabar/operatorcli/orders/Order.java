package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(
    name = "order",
    description = {
      "Show the history of an order's emails, resend one, or correct the address.",
      "With an email address, lists that customer's orders."
    })
public final class Order implements Runnable {

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  @Mixin private OperatorCall call = new OperatorCall();

  @Parameters(
      paramLabel = "NUMBER|ID|ADDRESS",
      description = "The shop's order number, Kabar's order id, or the customer's address.")
  private String query = "";

  @Option(
      names = "--number",
      description = "Treat the argument as an order number even if it looks like an id or address.")
  private boolean byNumber;

  @Option(names = "--full", description = "Show the customer's address. This is audited.")
  private boolean full;

  @Option(names = "--resend", description = "Send an email of the order again; requires --reason.")
  private boolean resend;

  @Mixin private ResendRequest request = new ResendRequest();

  static final class ResendRequest extends OperatorCall.Request {
    @Option(
        names = "--email-id",
        paramLabel = "ID",
        description = "With --resend: the email to resend (default: the receipt).")
    @Nullable UUID email;

    @Option(
        names = "--to",
        paramLabel = "ADDRESS",
        description =
            "The recipient of --resend (default: the order's address), or the address for --correct-address.")
    @Nullable String to;

    @Option(
        names = "--correct-address",
        description =
            "Make --to the order's address, for its unsent and later emails; requires --reason.")
    @Nullable Boolean correctAddress;

    @Option(
        names = "--reason",
        description = "With --resend or --correct-address: reason for the audit log.")
    @Nullable String reason;
  }

  @Override
  public void run() {
    query = query.strip();
    boolean byAddress = !byNumber && query.contains("@");
    boolean correct = Boolean.TRUE.equals(request.correctAddress);
    if (correct && (request.to == null || request.reason == null || byAddress)) {
      throw new IllegalArgumentException(
          "--correct-address requires an order number or id, --to and --reason.");
    }
    if (resend) {
      if (request.reason == null || byAddress) {
        throw new IllegalArgumentException(
            "--resend requires an order number or id, and --reason.");
      }
      call.execute(
          "/orders",
          service -> service.post(path(service) + "/emails", request),
          this::printResent);
    } else if (correct && request.email == null) {
      var correction =
          Map.of("to", requireNonNull(request.to), "reason", requireNonNull(request.reason));
      call.execute(
          "/orders",
          service -> service.post(path(service) + "/corrections", correction),
          Order::print);
    } else if (request.to != null || request.reason != null || request.email != null) {
      throw new IllegalArgumentException(
          "Nothing was sent: --to, --email-id and --reason require --resend. To change the order's address, use --correct-address.");
    } else if (byAddress) {
      call.get(
          "/orders?customer=" + URLEncoder.encode(query, UTF_8),
          found -> Table.of(found.path("orders")).print());
    } else {
      call.execute(
          "/orders",
          service -> service.get(path(service) + (full ? "?full=true" : "")),
          Order::print);
    }
  }

  private String path(ServiceClient service) {
    if (!byNumber && ID.matcher(query).matches()) {
      return "/orders/" + query;
    }
    JsonNode found = service.get("/orders?orderNumber=" + URLEncoder.encode(query, UTF_8));
    JsonNode orders = found.path("orders");
    if (!found.path("rejectedReports").isEmpty()) {
      throw new ServerFailed(
          found
              .path("rejectedReports")
              .valueStream()
              .map(RejectedReports::describe)
              .collect(
                  joining(
                      "\n",
                      "No order has the number '%s', because Kabar rejected its report:%n"
                          .formatted(query),
                      "")));
    }
    if (orders.isEmpty()) {
      throw new ServerFailed(
          "No order has the number '%s'. Order numbers are case-sensitive. `kabar shop-outbox` lists reports that still wait in the shop's database."
              .formatted(query));
    }
    return "/orders/" + text(orders.get(0), "id");
  }

  private void printResent(JsonNode order) {
    print(order);
    if (request.to != null && request.correctAddress == null) {
      Terminal.caution(
          "The order keeps its address for other emails. If that is wrong, use --correct-address.");
    }
  }

  private static void print(JsonNode order) {
    Terminal.title(
        Table.sentence(
            order,
            order.hasNonNull("orderNumber")
                ? "Order {orderNumber} ({orderId}) of {customer}"
                : "Order {orderId} of {customer}"));
    if (order.hasNonNull("verdict")) {
      Terminal.info("%s%n", text(order, "verdict"));
    }
    Map<String, String> labels = printEmails(order.path("emails"));
    for (JsonNode step : order.path("steps")) {
      Terminal.info(
          "%s  %s%s%s",
          time(step, "at"),
          labels.getOrDefault(text(step, "email"), ""),
          text(step, "text"),
          step.hasNonNull("detail") ? " (" + text(step, "detail") + ")" : "");
    }
    for (JsonNode wait : order.path("waits")) {
      Terminal.caution(
          "%sWaiting for %s%s",
          labels.getOrDefault(text(wait, "email"), ""),
          text(wait, "why"),
          wait.hasNonNull("until") ? ", until " + time(wait, "until") : "");
    }
    if (order.hasNonNull("note")) {
      Terminal.caution("%s", text(order, "note"));
    }
  }

  /** Returns, by email id, the label that links a step to its row if there are several. */
  private static Map<String, String> printEmails(JsonNode emails) {
    Map<String, String> labels = new HashMap<>();
    Table table = new Table("#", "KIND", "STATE", "SINCE", "EMAIL ID");
    for (int number = 1; number <= emails.size(); number++) {
      JsonNode email = emails.get(number - 1);
      String kind =
          text(email, "kind")
              + (email.hasNonNull("copyOf") ? ", shop's copy" : "")
              + (email.hasNonNull("resendOf") ? ", resent" : "");
      table.row(number, kind, text(email, "state"), time(email, "at"), text(email, "id"));
      if (emails.size() > 1 && email.hasNonNull("id")) {
        labels.put(text(email, "id"), "#" + number + " ");
      }
    }
    if (!emails.isEmpty()) {
      table.print();
      Terminal.info("");
    }
    return labels;
  }

  /** In this machine's time zone. */
  static String time(JsonNode node, String field) {
    return TIME.format(Instant.parse(text(node, field)));
  }
}
