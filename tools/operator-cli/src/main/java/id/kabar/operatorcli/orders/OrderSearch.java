package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.output.Table.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Escapes;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.net.URLEncoder;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Finds the order or requested email that the argument of {@code kabar order} names. */
final class OrderSearch {

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final String query;
  private final boolean byNumber;
  private final boolean byKey;

  /** The response to the search by number or key; a missing node if there was no such search. */
  private JsonNode found = MissingNode.getInstance();

  OrderSearch(String query, boolean byNumber, boolean byKey) {
    this.query = query;
    this.byNumber = byNumber;
    this.byKey = byKey;
  }

  boolean isAddress() {
    return !byNumber && !byKey && query.contains("@");
  }

  /** Suggestions go to standard error, so that no script takes them for this address's emails. */
  JsonNode byAddress(ServiceClient service) {
    var response =
        service.call("GET", "/orders?" + parameter("customer") + "&" + parameter("key"), null);
    boolean none =
        response.status() == 400
            || response.expect(200).json().valueStream().allMatch(JsonNode::isEmpty);
    String suggestions = none ? similar(service) : "";
    if (!suggestions.isEmpty() && response.status() == 400) {
      throw new ServerFailed("This is not one whole, plain address." + suggestions);
    } else if (!suggestions.isEmpty()) {
      Terminal.error("Nothing has exactly this address.%s", suggestions);
    }
    return warnIfCutOff(response.expect(200).json());
  }

  private static JsonNode warnIfCutOff(JsonNode found) {
    if (found.required("moreOrders").asBoolean()) {
      Terminal.note(
          "Only the latest orders are shown. `./kabar export --address ADDRESS` has all.");
    }
    CutOff.ifMore(found, "moreEmails", "requested emails");
    CutOff.ifMore(found, "moreRejectedReports", "rejected reports");
    return found;
  }

  JsonNode history(ServiceClient service, boolean full) {
    String options = full ? "?full=true" : "";
    if (isId()) {
      ServiceClient.Response response = service.call("GET", "/orders/" + query + options, null);
      if (response.status() != 404) { // shops often use UUIDs as keys
        return response.expect(200).json();
      }
    }
    search(service);
    // The JSON of a single email is its history, also beside rejected reports.
    return sharesReference() && found.path("emails").size() > 1
        ? found
        : service.get(pathOfFound(service) + options);
  }

  /** An order that Kabar knows only by the shop's messages usually has several. */
  boolean sharesReference() {
    return !foundByNumber()
        && found.path("emails").size() + found.path("otherRejectedReports").size() > 1
        && found.path("emails").valueStream().anyMatch(it -> text(it, "reference").equals(query));
  }

  private boolean isId() {
    return !byNumber && !byKey && ID.matcher(query).matches();
  }

  private String parameter(String name) {
    return name + "=" + URLEncoder.encode(query, UTF_8);
  }

  String path(ServiceClient service) {
    if (isId()) {
      return "/orders/" + query;
    }
    search(service);
    return pathOfFound(service);
  }

  private void search(ServiceClient service) {
    String number = parameter("orderNumber");
    String key = parameter("key");
    found =
        warnIfCutOff(
            service.get("/orders?" + (byNumber ? number : byKey ? key : number + "&" + key)));
  }

  /** Returns the path of the order with this number, or else of the email with this key. */
  private String pathOfFound(ServiceClient service) {
    List<JsonNode> emails = found.path("emails").valueStream().toList();
    if (foundByNumber()) {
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
                  sharesReference() ? "reference" : "key",
                  query,
                  emails.stream()
                      .map(OrderSearch::describe)
                      .map(Escapes::line)
                      .collect(joining("\n"))));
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
    ServiceClient.Response matches = service.call("GET", Matches.pathFor(query), null);
    return matches.status() == 200 ? Matches.describe(matches.json()) : "";
  }

  JsonNode found() {
    return found;
  }

  private boolean foundByNumber() {
    return !found.path("orders").isEmpty();
  }

  /** The emails whose key equals the number of the order that was found. */
  List<JsonNode> namesakes() {
    return foundByNumber() ? found.path("emails").valueStream().toList() : List.of();
  }

  /** Whether the argument is the number or id of this order, and not that of one of its emails. */
  boolean namesOrder(JsonNode order) {
    return !order.hasNonNull("key")
        && (foundByNumber() || query.equalsIgnoreCase(text(order, "orderId")));
  }

  private static String describeRejected(JsonNode reports) {
    return reports
        .valueStream()
        .map(RejectedReports::describe)
        .map(Escapes::line)
        .collect(joining("\n"));
  }

  static String adviceOnKey(List<JsonNode> emails) {
    return "This number is also the key or reference of a requested email. To select that email, add --key or use its id:\n"
        + emails.stream().map(OrderSearch::describe).map(Escapes::line).collect(joining("\n"));
  }

  static String describe(JsonNode email) {
    return Table.sentence(email, "{id}  {kind}, requested at ")
        + Table.localTime(email, "createdAt");
  }
}
