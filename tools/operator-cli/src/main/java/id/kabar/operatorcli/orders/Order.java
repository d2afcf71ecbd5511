package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.emails.DeadLetterList;
import id.kabar.operatorcli.output.CutOff;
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
import java.util.List;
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
import tools.jackson.databind.node.MissingNode;

@Command(
    name = "order",
    description = {
      "Show the history of an order or a requested email, resend an email, or correct an order's address.",
      "With an email address, lists its latest orders and requested emails; `kabar export` has all. Without an exact match, lists what `kabar emails TEXT` finds."
    })
public final class Order implements Runnable {

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  @Mixin private OperatorCall call = new OperatorCall();

  @Parameters(
      paramLabel = "NUMBER|KEY|ID|ADDRESS",
      description =
          "The shop's order number, the key or reference of a requested email, Kabar's id of either, or the recipient's address.")
  private String query = "";

  @Option(
      names = "--number",
      description = "Treat the argument as an order number even if it looks like an id or address.")
  private boolean byNumber;

  @Option(
      names = "--key",
      description =
          "Treat the argument as the key of a requested email even if it is also an order number, or looks like an id or address.")
  private boolean byKey;

  @Option(
      names = "--full",
      description = "Show addresses in full, and the names of attachments. This is audited.")
  private boolean full;

  @Option(names = "--resend", description = "Send an email again; requires --reason.")
  private boolean resend;

  @Mixin private ResendRequest request = new ResendRequest();

  private boolean foundByNumber;
  private JsonNode searched = MissingNode.getInstance();

  /** The emails whose key equals the number of the order that was found. */
  private List<JsonNode> namesakes = List.of();

  static final class ResendRequest extends OperatorCall.Request {
    @Option(
        names = "--email-id",
        paramLabel = "ID",
        description =
            "With --resend: the email to resend. Default: the receipt for an order's number or id, otherwise the requested email. A key that is also an order number needs --key.")
    @Nullable UUID email;

    @Option(
        names = "--to",
        paramLabel = "ADDRESS",
        description =
            "The recipient of --resend (default: the email's recipient), or the address for --correct-address.")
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
    if (byNumber && byKey) {
      throw new IllegalArgumentException("Use either --number or --key.");
    }
    boolean byAddress = !byNumber && !byKey && query.contains("@");
    boolean correct = Boolean.TRUE.equals(request.correctAddress);
    if (correct && (request.to == null || request.reason == null || byAddress)) {
      throw new IllegalArgumentException(
          "--correct-address requires an order number or id, --to and --reason.");
    }
    if (resend) {
      if (request.reason == null || byAddress) {
        throw new IllegalArgumentException(
            "--resend requires an order number, key or id, and --reason.");
      }
      call.execute("/orders", this::resend, this::printResent);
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
      call.execute("/orders", this::byAddress, FoundList::print);
    } else {
      call.execute("/orders", this::history, this::printWithNamesakes);
    }
  }

  /** Suggestions go to standard error, so that no script takes them for this address's emails. */
  private JsonNode byAddress(ServiceClient service) {
    var found =
        service.call("GET", "/orders?" + parameter("customer") + "&" + parameter("key"), null);
    boolean none =
        found.status() == 400 || found.expect(200).json().valueStream().allMatch(JsonNode::isEmpty);
    String suggestions = none ? similar(service) : "";
    if (!suggestions.isEmpty() && found.status() == 400) {
      throw new ServerFailed("This is not one whole, plain address." + suggestions);
    } else if (!suggestions.isEmpty()) {
      Terminal.error("Nothing has exactly this address.%s", suggestions);
    }
    return warnIfCutOff(found.expect(200).json());
  }

  private static JsonNode warnIfCutOff(JsonNode found) {
    if (found.path("moreOrders").asBoolean(false)) {
      Terminal.note(
          "Only the latest orders are shown. `./kabar export --address ADDRESS` has all.");
    }
    CutOff.atLimit(found.path("emails"), 100, "requested emails");
    CutOff.atLimit(found.path("rejectedReports"), 100, "rejected reports");
    CutOff.atLimit(found.path("otherRejectedReports"), 100, "rejected reports");
    return found;
  }

  /** Warns without a prompt, and on standard error, because scripts use this command. */
  private JsonNode resend(ServiceClient service) {
    JsonNode order = service.post(path(service) + "/emails", request);
    if (lastReplaced(order).path("mayHaveArrived").asBoolean(false)) {
      Terminal.error(
          "warning: the earlier email may have arrived, so the recipient may get it twice.");
    }
    return order;
  }

  /** The email that the latest resend has replaced; a missing node if there is none. */
  private static JsonNode lastReplaced(JsonNode order) {
    Map<String, JsonNode> byReplacement = new HashMap<>();
    JsonNode replaced = MissingNode.getInstance();
    for (JsonNode email : order.path("emails")) {
      replaced = byReplacement.getOrDefault(text(email, "id"), replaced);
      if (email.hasNonNull("replacedBy")) {
        byReplacement.put(text(email, "replacedBy"), email);
      }
    }
    return replaced;
  }

  private JsonNode history(ServiceClient service) {
    String options = full ? "?full=true" : "";
    if (isId()) {
      ServiceClient.Response response = service.call("GET", "/orders/" + query + options, null);
      if (response.status() != 404) { // shops often use UUIDs as keys
        return response.expect(200).json();
      }
    }
    JsonNode found = search(service);
    searched = found;
    // The JSON of a single email is its history, also beside rejected reports.
    return sharesReference(found) && found.path("emails").size() > 1
        ? found
        : service.get(pathOf(found, service) + options);
  }

  /** An order that Kabar knows only by the shop's messages usually has several. */
  private boolean sharesReference(JsonNode found) {
    return found.path("orders").isEmpty()
        && found.path("emails").size() + found.path("otherRejectedReports").size() > 1
        && found.path("emails").valueStream().anyMatch(it -> text(it, "reference").equals(query));
  }

  private boolean isId() {
    return !byNumber && !byKey && ID.matcher(query).matches();
  }

  private String parameter(String name) {
    return name + "=" + URLEncoder.encode(query, UTF_8);
  }

  private String path(ServiceClient service) {
    return isId() ? "/orders/" + query : pathOf(search(service), service);
  }

  private JsonNode search(ServiceClient service) {
    String number = parameter("orderNumber");
    String key = parameter("key");
    return warnIfCutOff(
        service.get("/orders?" + (byNumber ? number : byKey ? key : number + "&" + key)));
  }

  /** Returns the path of the order with this number, or else of the email with this key. */
  private String pathOf(JsonNode found, ServiceClient service) {
    List<JsonNode> emails = found.path("emails").valueStream().toList();
    if (!found.path("orders").isEmpty()) {
      foundByNumber = true;
      namesakes = emails;
      return "/orders/" + text(found, "orders/0/id");
    }
    if (!found.path("rejectedReports").isEmpty()) {
      throw new ServerFailed(
          "No order has the number '%s', because Kabar rejected its report:%n%s%s"
              .formatted(
                  query,
                  describeRejected(found.path("rejectedReports")),
                  emails.isEmpty() ? "" : "\n" + adviceOnKey(emails)));
    }
    JsonNode rejected = found.path("otherRejectedReports");
    if (emails.isEmpty() && !rejected.isEmpty()) {
      throw new ServerFailed(
          "Kabar rejected every email with the reference '%s':%n%s"
              .formatted(query, describeRejected(rejected)));
    }
    if (emails.size() > 1) {
      throw new ServerFailed(
          "Several emails have the %s '%s'. Repeat the command with the id of one:%n%s"
              .formatted(
                  sharesReference(found) ? "reference" : "key",
                  query,
                  emails.stream().map(Order::describe).collect(joining("\n"))));
    }
    if (emails.size() == 1) {
      return "/orders/" + text(emails.getFirst(), "id");
    }
    throw new ServerFailed(
        "No order has the number '%s', and no email has it as its key or id. Numbers and keys are case-sensitive. `kabar shop-outbox` lists reports that still wait in the shop's database.%s"
            .formatted(query, similar(service)));
  }

  /** Only suggested, because a command must not resend an email of an order that it guessed. */
  private String similar(ServiceClient service) {
    ServiceClient.Response found = service.call("GET", Matches.pathFor(query), null);
    return found.status() == 200 ? Matches.describe(found.json()) : "";
  }

  private static String describeRejected(JsonNode reports) {
    return reports.valueStream().map(RejectedReports::describe).collect(joining("\n"));
  }

  private static String adviceOnKey(List<JsonNode> emails) {
    return "This number is also the key or reference of a requested email. To select that email, add --key or use its id:\n"
        + emails.stream().map(Order::describe).collect(joining("\n"));
  }

  private static String describe(JsonNode email) {
    return Table.sentence(email, "{id}  {kind}, requested at ") + time(email, "createdAt");
  }

  private void printWithNamesakes(JsonNode order) {
    if (sharesReference(searched)) {
      FoundList.print(searched);
      return;
    }
    print(order);
    namesakes.stream()
        .filter(email -> !text(email, "orderId").equals(text(order, "orderId")))
        .forEach(
            email ->
                Terminal.caution(
                    "Another email has this number as its key or reference: %s", describe(email)));
  }

  private void printResent(JsonNode order) {
    print(order);
    boolean namesOrder =
        !order.hasNonNull("key")
            && (foundByNumber || query.equalsIgnoreCase(text(order, "orderId")));
    JsonNode resent = lastResend(order);
    if (request.email == null && namesOrder) {
      Terminal.good("Resent the receipt.");
      if (!namesakes.isEmpty()) {
        Terminal.caution("%s", adviceOnKey(namesakes));
      }
    } else {
      Terminal.good("Resent the %s.", Table.sentence(resent, emailName(resent)));
    }
    boolean toCustomer = !order.hasNonNull("key") && !resent.hasNonNull("otherRecipient");
    if (request.to != null && request.correctAddress == null && toCustomer) {
      Terminal.caution(
          "The order keeps its address for other emails. If that is wrong, use --correct-address.");
    }
  }

  /** Resends are listed last. */
  private static JsonNode lastResend(JsonNode order) {
    return order
        .path("emails")
        .valueStream()
        .filter(email -> email.hasNonNull("resendOf"))
        .reduce((_, later) -> later)
        .orElse(order);
  }

  /** A template for {@link Table#sentence}. */
  private static String emailName(JsonNode email) {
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

  private static void print(JsonNode order) {
    Terminal.title(Table.sentence(order, titleOf(order)));
    if (order.hasNonNull("dataExpiredAt") && !order.hasNonNull("key")) {
      Terminal.caution(
          "The customer's data expired on %s. Later emails need an address: use --correct-address.",
          time(order, "dataExpiredAt"));
    }
    if (order.path("steps").findValuesAsString("step").contains("REPORT_REJECTED")) {
      Terminal.caution("Kabar rejected a report from the shop, so it caused no email.");
    }
    Map<String, String> labels = printEmails(order.path("emails"), order.hasNonNull("key"));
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
          "%sWaiting for %s", labels.getOrDefault(text(wait, "email"), ""), text(wait, "why"));
    }
    if (order.hasNonNull("note")) {
      Terminal.caution("%s", text(order, "note"));
    }
  }

  /** Returns, by email id, the label that links a step to its row if there are several. */
  private static Map<String, String> printEmails(JsonNode emails, boolean standalone) {
    Map<String, String> labels = new HashMap<>();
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
      table.row(number, kind, state, time(email, "at"), text(email, "id"));
      if (emails.size() > 1 && email.hasNonNull("id")) {
        labels.put(text(email, "id"), "#" + number + " ");
      }
    }
    if (emails.isEmpty()) {
      Terminal.info("No email is recorded.");
    } else {
      emails.forEach(it -> printSummary(it, it.equals(emails.get(emails.size() - 1)), labels));
      Terminal.info("");
      table.print();
      emails
          .valueStream()
          .filter(Order::isOriginal)
          .forEach(email -> printContent(email, standalone, labels));
      Terminal.info("");
    }
    return labels;
  }

  /** The state says enough about an earlier email that was sent or delivered. */
  private static void printSummary(JsonNode email, boolean last, Map<String, String> labels) {
    if (email.hasNonNull("summary")
        && (last
            || email.path("beforeCorrection").asBoolean(false)
            || !List.of("SENT", "DELIVERED").contains(text(email, "situation")))) {
      String until =
          email.hasNonNull("until") ? " Waiting until " + time(email, "until") + "." : "";
      Terminal.info(
          "%s%s", labels.getOrDefault(text(email, "id"), ""), text(email, "summary") + until);
      DeadLetterList.printLogClues(email);
    }
  }

  private static boolean isOriginal(JsonNode email) {
    return !email.hasNonNull("copyOf") && !email.hasNonNull("resendOf");
  }

  private static void printContent(JsonNode email, boolean standalone, Map<String, String> labels) {
    if (email.hasNonNull("dataExpiredAt")) {
      Terminal.info(
          "%sThe %s's data expired on %s, so this email cannot be resent.",
          labels.getOrDefault(text(email, "id"), ""),
          standalone || email.hasNonNull("otherRecipient") ? "recipient" : "customer",
          time(email, "dataExpiredAt"));
    }
    if (email.hasNonNull("subject")) {
      Terminal.info(
          "%sSubject: %s",
          labels.getOrDefault(text(email, "id"), ""),
          Table.shortened(text(email, "subject"), Integer.MAX_VALUE));
    }
    for (JsonNode file : email.path("attachments")) {
      String stored =
          file.hasNonNull("name")
              ? "{name} ({contentType}, {size} bytes)"
              : "{contentType}, {size} bytes";
      Terminal.info(
          "%sAttachment: %s",
          labels.getOrDefault(text(email, "id"), ""),
          Table.sentence(
              file,
              file.path("available").asBoolean() ? stored : "{contentType}, no longer stored"));
    }
  }

  /** In this machine's time zone. */
  static String time(JsonNode node, String field) {
    return TIME.format(Instant.parse(text(node, field)));
  }
}
