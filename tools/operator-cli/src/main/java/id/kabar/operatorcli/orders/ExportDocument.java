package id.kabar.operatorcli.orders;

import static id.kabar.operatorcli.deployment.OperatorApi.NOTIFICATION_SERVICE;
import static id.kabar.operatorcli.deployment.OperatorApi.ORDER_SERVICE;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.serviceclient.ServiceClient;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Joins order-service's pages and their emails' outcomes, with one page in memory at a time. */
final class ExportDocument {

  private static final int MAX_EVENTS = 1000;

  record Count(long included, long notIncluded, long expired) {}

  record Counts(Count orders, Count emails) {}

  private final JsonMapper json =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();

  private final ServiceClient orders;
  private final ServiceClient notifications;
  private final String address;

  ExportDocument(Deployment deployment, String address) {
    this.orders = deployment.operator(ORDER_SERVICE);
    this.notifications = deployment.operator(NOTIFICATION_SERVICE);
    this.address = address;
  }

  Counts writeTo(OutputStream out) {
    try (JsonGenerator document = json.writerWithDefaultPrettyPrinter().createGenerator(out)) {
      document
          .writeStartObject()
          .writeStringProperty("address", address.strip())
          .writeStringProperty(
              "exportedAt", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
          .writeStringProperty("note", "Amounts are in the currency's minor unit, such as cents.");
      Count ofOrders =
          writeList(document, "orders", order -> order.required("emails").valueStream());
      Count ofEmails = writeList(document, "requestedEmails", Stream::of);
      document
          .writeObjectPropertyStart("notIncluded")
          .writeNumberProperty("orders", ofOrders.notIncluded())
          .writeNumberProperty("requestedEmails", ofEmails.notIncluded())
          .writeNumberProperty("expiredOrders", ofOrders.expired())
          .writeEndObject()
          .writeEndObject()
          .writeRaw('\n');
      return new Counts(ofOrders, ofEmails);
    }
  }

  private Count writeList(
      JsonGenerator document, String list, Function<JsonNode, Stream<JsonNode>> emailsOf) {
    ObjectNode request = json.createObjectNode().put("address", address).put("list", list);
    long included = 0;
    long notIncluded = 0;
    long expired = 0;
    document.writeArrayPropertyStart(list);
    do {
      JsonNode page = post(orders, request);
      JsonNode entries = page.required("entries");
      entries
          .valueStream()
          .flatMap(emailsOf)
          .gather(Gatherers.windowFixed(MAX_EVENTS))
          .forEach(this::addOutcomes);
      entries.forEach(document::writePOJO);
      included += entries.size();
      notIncluded += page.required("notIncluded").asLong();
      expired += page.path("expired").asLong(0);
      request.set("after", page.required("next"));
    } while (request.hasNonNull("after"));
    document.writeEndArray();
    return new Count(included, notIncluded, expired);
  }

  private void addOutcomes(List<JsonNode> emails) {
    List<JsonNode> events = emails.stream().map(email -> email.required("event")).toList();
    JsonNode outcomes = post(notifications, Map.of("events", events)).required("outcomes");
    for (int i = 0; i < emails.size(); i++) {
      ObjectNode email = (ObjectNode) emails.get(i);
      email.remove("event");
      email.set("outcomes", outcomes.required(i));
    }
  }

  private JsonNode post(ServiceClient service, Object request) {
    return service.call("POST", "/erasures/export", request).orFail().json(json);
  }
}
