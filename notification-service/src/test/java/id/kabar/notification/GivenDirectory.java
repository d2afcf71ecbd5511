package id.kabar.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.serviceUnavailable;

import com.github.tomakehurst.wiremock.extension.ResponseDefinitionTransformerV2;
import com.github.tomakehurst.wiremock.http.Request;
import com.github.tomakehurst.wiremock.http.ResponseDefinition;
import com.github.tomakehurst.wiremock.stubbing.ServeEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The routes below /search of {@link GivenOrders}. Its search matches only whole values. */
public final class GivenDirectory implements ResponseDefinitionTransformerV2 {

  private static final JsonMapper JSON = JsonMapper.shared();

  /** By the id of an order, or by the event id of a requested email. */
  private final Map<String, ObjectNode> entries = new ConcurrentHashMap<>();

  private final Map<String, List<Object>> rejected = new ConcurrentHashMap<>();

  private volatile boolean failing;

  void add(UUID order) {
    ObjectNode entry =
        JSON.createObjectNode()
            .put("id", order.toString())
            .put("orderNumber", "INV/" + order)
            .put("address", OrderPaidRecords.ADDRESS)
            .put("recipient", OrderPaidRecords.ADDRESS);
    entry.putArray("formerAddresses");
    entries.put(order.toString(), entry);
  }

  void add(GivenRequestedEmail email) {
    entries.put(
        email.eventId.toString(),
        email
            .view()
            .put("message", email.event.has("messageBytes"))
            .put("private", email.event.has("private"))
            .put("ccOrBcc", false)
            .put(
                "subject",
                email.event.has("private") ? null : email.message.path("subject").stringValue(null))
            .put("toCustomer", email.order != null && !email.event.has("otherRecipient"))
            .set("recipient", email.event.get("customerEmail")));
  }

  /** These emails are one message, which has only the first recipient in To. */
  public void sameMessage(UUID main, UUID bcc) {
    entries.get(main.toString()).put("messageId", main.toString());
    entries.get(bcc.toString()).put("messageId", main.toString()).put("ccOrBcc", true);
  }

  public void placed(UUID order, Instant at) {
    entries.get(order.toString()).put("createdAt", at.toString());
  }

  public void corrected(UUID order, String address, Instant at) {
    ObjectNode entry = entries.get(order.toString());
    entry
        .withArray("formerAddresses")
        .addObject()
        .put("until", at.toString())
        .set("address", entry.get("address"));
    entry.put("address", address).put("recipient", address);
  }

  /** An email with this reference was rejected for its recipient. */
  public void rejectedEmail(String reference, String to) {
    Object report =
        JSON.readTree(
            """
        {"id":8,"kind":"email","reference":"wc-customer_invoice/7","emailReference":"%s","attempts":1,"status":400,
         "firstAt":"2026-11-30T10:15:00Z","lastAt":"2026-11-30T10:15:00Z","detail":"to is invalid","errors":[{"field":"to"}],
         "wrongRecipient":true}
        """
                .formatted(reference));
    rejected.put(reference, List.of(report));
    rejected.put(to, List.of(report));
  }

  public void erased(UUID order) {
    entries
        .get(order.toString())
        .putNull("address")
        .putNull("recipient")
        .putArray("formerAddresses");
  }

  public void expired(UUID order) {
    String address = "expired@kabar.invalid";
    entries.get(order.toString()).put("address", address).put("recipient", address);
  }

  /** Responds with HTTP 503 until {@link #reset}. */
  public void fails() {
    failing = true;
  }

  public void reset() {
    failing = false;
  }

  @Override
  public ResponseDefinition transform(ServeEvent event) {
    Request request = event.getRequest();
    if (failing) {
      return serviceUnavailable().build();
    }
    Object body =
        request.getUrl().startsWith("/search/recipients")
            ? recipients(request.queryParameter("ids").firstValue())
            : search(
                request.queryParameter("q").firstValue(),
                request.getUrl().contains("partialAddresses=true"));
    return okJson(JSON.writeValueAsString(body)).build();
  }

  private Object recipients(String ids) {
    List<ObjectNode> known =
        Stream.of(ids.split(",")).map(entries::get).filter(Objects::nonNull).toList();
    return Map.of(
        "orders", known.stream().filter(entry -> !entry.has("key")).toList(),
        "emails", known.stream().filter(entry -> entry.has("key")).toList());
  }

  /** The only other domain that it tries is gmial.com, for gmail.com. */
  private Object search(String text, boolean partial) {
    var result = new HashMap<>(matches(text));
    result.put("partialAddresses", partial);
    result.put("moreRejectedReports", false);
    result.put("otherDomains", List.of());
    result.put("moreOtherDomains", false);
    if (partial && text.endsWith("@gmail.com")) {
      result.put("otherDomains", matches(text.replace("@gmail", "@gmial")).get("matches"));
    }
    return result;
  }

  private Map<String, Object> matches(String text) {
    Map<String, String> fields =
        Map.of(
            "id",
            "ID",
            "orderNumber",
            "ORDER_NUMBER",
            "key",
            "KEY",
            "recipient",
            "ADDRESS",
            "reference",
            "REFERENCE");
    var matches = JSON.createArrayNode();
    for (ObjectNode entry : entries.values()) {
      fields.keySet().stream()
          .filter(field -> !(field.equals("orderNumber") && entry.has("key")))
          .filter(field -> text.strip().equalsIgnoreCase(entry.path(field).stringValue(null)))
          .limit(matches.size() < 20 ? 1 : 0)
          .forEach(
              field ->
                  matches.add(
                      entry
                          .deepCopy()
                          .put(
                              "createdAt", entry.path("createdAt").asString("2026-11-30T10:15:00Z"))
                          .put("matchedBy", fields.get(field))
                          .put("exact", true)));
    }
    return Map.of(
        "matches",
        matches,
        "rejectedReports",
        rejected.getOrDefault(text, List.of()),
        "more",
        false);
  }

  @Override
  public String getName() {
    return "directory";
  }

  @Override
  public boolean applyGlobally() {
    return false;
  }
}
