package id.kabar.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.noContent;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.serverError;
import static com.github.tomakehurst.wiremock.client.WireMock.urlMatching;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathMatching;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.attachment.GivenFiles;
import java.io.Closeable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** An order-service that knows some orders, all of the same customer, and requested emails. */
public final class GivenOrders {

  /** The response of an order-service that reads no shop's outbox. */
  public static final String NO_SHOP_OUTBOX =
      "{\"enabled\":false,\"waiting\":0,\"late\":false,\"failed\":0,\"rows\":[],\"failingTasks\":[]}";

  private static final Map<String, String> EMPTY_LISTS =
      Map.of(
          "/orders", "{\"orders\":[]}",
          "/emails", "{\"emails\":[],\"more\":false}",
          "/events/[^/]+/attachments", "{\"attachments\":[]}",
          "/corrected-orders", "{\"nextCursor\":\"%s\"}".formatted(new UUID(0, 0)),
          "/rejected-reports",
              "{\"open\":0,\"reports\":[],\"more\":false,\"wrongRecipients\":{\"open\":0,\"rows\":0,\"lastHour\":0}}",
          "/shop-outbox", NO_SHOP_OUTBOX);

  private static final Instant PAID_AT = Instant.parse("2026-11-30T10:15:30.123456Z");

  private final GivenDirectory directory = new GivenDirectory();

  private final WireMockServer server =
      new WireMockServer(wireMockConfig().dynamicPort().extensions(directory));

  private final Map<UUID, ArrayNode> events = new ConcurrentHashMap<>();

  private final Map<UUID, GivenRequestedEmail> requested = new ConcurrentHashMap<>();

  private final Map<UUID, List<Map<String, Object>>> corrections = new ConcurrentHashMap<>();

  public GivenOrders() {
    server.start();
    server.stubFor(get(anyUrl()).atPriority(10).willReturn(okJson("{}").withStatus(404)));
    server.stubFor(post("/rejected-reports/8/handled").willReturn(okJson("{}")));
    server.stubFor(
        get("/rejected-reports/8/recipient").willReturn(okJson("{\"to\":\"<b>ani@gmail\"}")));
    EMPTY_LISTS.forEach(
        (path, body) ->
            server.stubFor(get(urlPathMatching(path)).atPriority(9).willReturn(okJson(body))));
    server.stubFor(post(urlPathMatching("/orders/.*/corrections")).willReturn(okJson("{}")));
    server.stubFor(post(urlPathMatching("/emails/.*/recipients")).willReturn(noContent()));
    server.stubFor(post(urlPathMatching("/email-outcomes(/attention)?")).willReturn(noContent()));
    server.stubFor(
        get(urlPathMatching("/search.*"))
            .atPriority(9)
            .willReturn(okJson("{}").withTransformers(directory.getName())));
  }

  /** The shop has corrected this order's address; no other order is listed as corrected. */
  public void corrected(UUID order, String address) {
    answers(order + "/customer", "{\"customerEmail\":\"%s\"}".formatted(address));
    server.stubFor(
        get(urlPathEqualTo("/corrected-orders"))
            .willReturn(
                okJson(
                    "{\"orderIds\":[\"%s\"],\"nextCursor\":\"%s\"}"
                        .formatted(order, UUID.randomUUID()))));
  }

  /** Returns this state of the order's address, which is also its digest. */
  public String hasAddress(UUID order, String address, Instant confirmedAt, boolean failed) {
    String state =
        "{\"order\":\"INV/%s\",\"digest\":\"%s\",\"confirmedAt\":%s,\"correctionFailed\":%s}"
            .formatted(order, address, JsonMapper.shared().writeValueAsString(confirmedAt), failed);
    answers(
        order + "/customer",
        "{\"customerEmail\":\"%s\",\"addressState\":%s}".formatted(address, state));
    return state;
  }

  /** As {@link #corrected}, with the state of the address. */
  public void confirmed(UUID order, String address) {
    String state = hasAddress(order, address, Instant.now(), false);
    String list =
        "{\"orderIds\":[\"%s\"],\"addresses\":[%s],\"nextCursor\":\"%s\"}"
            .formatted(order, state, UUID.randomUUID());
    server.stubFor(get(urlPathEqualTo("/corrected-orders")).willReturn(okJson(list)));
  }

  /** The list of corrected orders has only this JSON value in this field. */
  public void lists(String field, String value) {
    server.stubFor(
        get(urlPathEqualTo("/corrected-orders"))
            .willReturn(
                okJson(
                    "{\"%s\":[%s],\"nextCursor\":\"%s\"}"
                        .formatted(field, value, UUID.randomUUID()))));
  }

  /** Lists this order and event as erased, and no other. */
  public void erased(UUID order, UUID event) {
    String list =
        "{\"erasedOrderIds\":[\"%s\"],\"erasedEventIds\":[\"%s\"],\"nextCursor\":\"%s\"}"
            .formatted(order, event, UUID.randomUUID());
    server.stubFor(get(urlPathEqualTo("/corrected-orders")).willReturn(okJson(list)));
  }

  /** The payment of this number was rejected, so it has no order. */
  public void rejected(String number) {
    String reports =
        """
        {"open":1,"reports":[{"id":7,"kind":"payment","orderNumber":"%s","attempts":1,"status":400,
         "firstAt":"2026-11-30T10:15:00Z","lastAt":"2026-11-30T10:15:00Z","detail":"totalAmount is required",
         "wrongRecipient":false}],"more":false,"wrongRecipients":{"open":0,"rows":0,"lastHour":0}}
        """
            .formatted(number);
    server.stubFor(get("/rejected-reports").willReturn(okJson(reports)));
    server.stubFor(
        get(urlPathEqualTo("/search"))
            .withQueryParam("q", equalTo(number))
            .willReturn(
                okJson(
                    reports.replace(
                        "\"open\":1,\"reports\"",
                        "\"matches\":[],\"moreRejectedReports\":false,\"otherDomains\":[],\"moreOtherDomains\":false,\"partialAddresses\":false,\"rejectedReports\""))));
    for (var each : Map.of("/rejected-reports", reports, "/orders", "{\"orders\":[]}").entrySet()) {
      server.stubFor(
          get(urlPathEqualTo(each.getKey()))
              .withQueryParam("orderNumber", equalTo(number))
              .willReturn(okJson(each.getValue())));
    }
  }

  public void shopOutbox(int status, String backlog) {
    server.stubFor(get("/shop-outbox").willReturn(okJson(backlog).withStatus(status)));
  }

  /** Runs the action after a request to correct this order has arrived, and before its response. */
  public void beforeRespondingToCorrection(UUID order, Runnable action) {
    server.addMockServiceRequestListener(
        (request, _) -> {
          if (request.getUrl().equals("/orders/" + order + "/corrections")) {
            action.run();
          }
        });
  }

  /** The bodies of the requests to correct this order. */
  public List<String> correctionsOf(UUID order) {
    return postsTo("/orders/" + order + "/corrections");
  }

  /** Until the result is closed. */
  public Closeable forbidsSecrets() {
    var stub =
        server.stubFor(
            get(urlPathMatching("/emails/.*/secret"))
                .atPriority(1)
                .willReturn(okJson("{}").withStatus(403)));
    return () -> server.removeStub(stub);
  }

  public void forbidsPostsTo(String path) {
    answersPostsTo(path, 403);
  }

  /** Until the result is closed. */
  public Closeable answersPostsTo(String pathPattern, int status) {
    var stub =
        server.stubFor(
            post(urlPathMatching(pathPattern)).willReturn(okJson("{}").withStatus(status)));
    return () -> server.removeStub(stub);
  }

  /** Lets reconciliation succeed, until the result is closed. */
  public Closeable hasAnEmptyFeed() {
    var stub =
        server.stubFor(
            get(urlPathEqualTo("/events"))
                .willReturn(okJson("{\"events\":[],\"next\":0,\"hasMore\":false}")));
    return () -> server.removeStub(stub);
  }

  public List<String> postsTo(String path) {
    return server.findAll(postRequestedFor(urlPathEqualTo(path))).stream()
        .map(LoggedRequest::getBodyAsString)
        .toList();
  }

  /** The number of GET requests so far whose URL matches. */
  public int requestsFor(String url) {
    return server.findAll(getRequestedFor(urlMatching(url))).size();
  }

  public GivenDirectory directory() {
    return directory;
  }

  public GivenFiles files() {
    return new GivenFiles(server);
  }

  public String url() {
    return server.baseUrl();
  }

  public UUID paid() {
    return order(PAID_AT);
  }

  /** One that waits for its payment if there is no time of it. */
  public UUID order(Instant paidAt) {
    UUID order = UUID.randomUUID();
    String json = orderJson(order, OrderPaidRecords.ADDRESS, paidAt);
    answers(order + "", json);
    directory.add(order);
    answers(order + "/customer", "{\"customerEmail\":\"%s\"}".formatted(OrderPaidRecords.ADDRESS));
    events.put(order, JsonMapper.shared().createArrayNode());
    if (paidAt != null) { // as if version 0.1.0 had recorded it: without an event id
      add(order, EventTypes.RECEIPT, paidAt, OrderPaidRecords.json(order, order))
          .putNull("eventId");
    }
    serveEvents(order);
    server.stubFor(
        get(urlPathEqualTo("/orders"))
            .withQueryParam("customerEmail", equalTo(OrderPaidRecords.ADDRESS))
            .willReturn(okJson("{\"orders\":[%s],\"next\":null}".formatted(json))));
    server.stubFor(
        get(urlPathEqualTo("/orders"))
            .withQueryParam("orderNumber", equalTo("INV/" + order))
            .willReturn(okJson("{\"orders\":[%s]}".formatted(json))));
    return order;
  }

  public void hasSeveralPagesOfOrders(String address) {
    server.stubFor(
        get(urlPathEqualTo("/orders"))
            .withQueryParam("customerEmail", equalTo(address))
            .willReturn(okJson("{\"orders\":[],\"next\":\"page-2\"}")));
  }

  /** Every search for this text says that its lists are cut off. */
  public void cutsOffListsOf(String text) {
    String response =
        """
        {"emails":[],"matches":[],"rejectedReports":[],"otherDomains":[],"partialAddresses":true,
         "more":true,"moreRejectedReports":true,"moreOtherDomains":true}
        """;
    Map.of("/emails", "to", "/search", "q")
        .forEach(
            (path, parameter) ->
                server.stubFor(
                    get(urlPathEqualTo(path))
                        .withQueryParam(parameter, equalTo(text))
                        .willReturn(okJson(response))));
  }

  private static String orderJson(UUID order, String customer, Instant paidAt) {
    return """
        {"id":"%s","customerEmail":"%s","totalAmount":15000000,"currency":"IDR","status":"%s",\
        "createdAt":"2026-11-30T10:15:00Z","paidAt":%s,"orderNumber":"INV/%1$s"}"""
        .formatted(
            order,
            customer,
            paidAt == null ? "PENDING" : "PAID",
            paidAt == null ? "null" : "\"" + paidAt + "\"");
  }

  /** Its event is still in the outbox. */
  public void waits(UUID order, String waitsFor) {
    ((ObjectNode) events.get(order).get(0)).put("state", "WAITING").put("waitsFor", waitsFor);
    serveEvents(order);
  }

  /** Changes the address in the order's payment event. */
  public void hasCustomer(UUID order, String address) {
    ((ObjectNode) events.get(order).get(0).get("data")).put("customerEmail", address);
    serveEvents(order);
  }

  /** Shows the order as order-service does after a correction: its events have the new address. */
  public void showsCorrection(UUID order, String address) {
    showsCorrection(order, address, Map.of("correctedAt", Instant.now()));
  }

  public void showsCorrection(UUID order, String address, String operator) {
    showsCorrection(order, address, Map.of("correctedAt", Instant.now(), "requestedBy", operator));
  }

  private void showsCorrection(UUID order, String address, Map<String, Object> correction) {
    corrections.computeIfAbsent(order, _ -> new ArrayList<>()).add(correction);
    events
        .get(order)
        .valueStream()
        .map(event -> (ObjectNode) event.get("data"))
        .filter(data -> !data.has("otherRecipient"))
        .forEach(data -> data.put("customerEmail", address));
    answers(order + "", orderJson(order, address, PAID_AT));
    answers(order + "/customer", "{\"customerEmail\":\"%s\"}".formatted(address));
    serveEvents(order);
  }

  /** The list of the order's events keeps its address, but the complete events have this one. */
  public void changesAfterListing(UUID order, String address) {
    ArrayNode complete = events.get(order).deepCopy();
    complete.forEach(event -> ((ObjectNode) event.get("data")).put("customerEmail", address));
    server.stubFor(
        get(urlMatching("/orders/" + order + "/events\\?sequence=.*"))
            .willReturn(okJson("{\"events\":" + complete + "}")));
  }

  /** Shows a paid order as order-service does after its customer was erased. */
  public void showsErasure(UUID order) {
    answers(order + "", orderJson(order, Recipient.ERASED, PAID_AT));
    hasCustomer(order, Recipient.ERASED);
  }

  /** Shows a paid order as order-service does after its data has expired. */
  public void showsExpiry(UUID order, Instant at) {
    String expired = "expired@kabar.invalid";
    var json = (ObjectNode) JsonMapper.shared().readTree(orderJson(order, expired, PAID_AT));
    answers(order + "", json.put("dataExpiredAt", at.toString()).toString());
    answers(order + "/customer", "{\"customerEmail\":\"%s\"}".formatted(expired));
    ((ObjectNode) events.get(order).get(0).get("data")).put("dataExpiredAt", at.toString());
    hasCustomer(order, expired);
  }

  /** Shows an expired order after a correction: its events stay expired. */
  public void showsCorrectionAfterExpiry(UUID order, String address) {
    corrections.put(order, List.of(Map.of("correctedAt", Instant.now())));
    answers(order + "", orderJson(order, address, PAID_AT));
    serveEvents(order);
  }

  public void rejectsPostsTo(String path, String problem) {
    server.stubFor(
        post(path).willReturn(okJson("{\"type\":\"/" + problem + "\"}").withStatus(409)));
  }

  /** Responds to requests for this order's events with HTTP 500, until they change. */
  public void failsForEventsOf(UUID order) {
    server.stubFor(get(urlPathEqualTo("/orders/" + order + "/events")).willReturn(serverError()));
  }

  /** Adds a published event to the order. */
  public void published(UUID order, String type, String json) {
    add(order, type, Instant.now(), json);
    serveEvents(order);
  }

  /** Records a requested email as published; a later call replaces its event. */
  public void requested(GivenRequestedEmail email) {
    if (email.order == null) {
      events.put(email.id, JsonMapper.shared().createArrayNode());
      add(email.id, EventTypes.REQUESTED, Instant.now(), email.event.toString());
      serve("/emails/" + email.id + "/events", Map.of("events", events.get(email.id)));
    } else {
      events
          .get(email.order)
          .removeIf(each -> each.get("eventId").equals(email.event.get("eventId")));
      published(email.order, EventTypes.REQUESTED, email.event.toString());
    }
    requested.put(email.id, email);
    directory.add(email);
    serve("/emails/" + email.id, email.view());
    serve("/emails/" + email.eventId, email.view());
    serve("/events/" + email.eventId + "/attachments", Map.of("attachments", email.attachments));
    serve("/events/" + email.eventId + "/message", email.message);
    for (String field : List.of("key", "to", "reference")) {
      JsonNode value = email.view().get(field);
      List<ObjectNode> found =
          requested.values().stream()
              .map(GivenRequestedEmail::view)
              .filter(each -> each.get(field).equals(value))
              .toList();
      server.stubFor(
          get(urlPathEqualTo("/emails"))
              .withQueryParam(field, equalTo(value.asString("")))
              .willReturn(
                  okJson(
                      JsonMapper.shared()
                          .writeValueAsString(Map.of("emails", found, "more", false)))));
    }
  }

  /** Responds to the request for a message with HTTP 503. */
  public void withholdsMessage(GivenRequestedEmail email) {
    server.stubFor(
        get("/events/" + email.eventId + "/message").willReturn(okJson("{}").withStatus(503)));
  }

  /** Records a secret email, and removes its address and data from the event for Kafka. */
  public void requestedAsSecret(GivenRequestedEmail email) {
    serve(
        "/emails/" + email.eventId + "/secret",
        email.event.deepCopy().retain("customerEmail", "details"));
    email
        .event
        .put("secret", true)
        .put("dataExpired", true)
        .put("expiresAt", "2999-01-01T00:00:00Z")
        .remove("details");
    requested(email);
    email.event.put("customerEmail", Recipient.WITHHELD);
  }

  private void serve(String path, Object body) {
    server.stubFor(get(path).willReturn(okJson(JsonMapper.shared().writeValueAsString(body))));
  }

  private ObjectNode add(UUID order, String type, Instant at, String json) {
    JsonNode data = JsonMapper.shared().readTree(json);
    return events
        .get(order)
        .addObject()
        .put("type", type)
        .put("state", "PUBLISHED")
        .put("occurredAt", at.toString())
        .set("eventId", data.get("eventId"))
        .set("data", data);
  }

  private void serveEvents(UUID order) {
    var activity =
        Map.of(
            "events", events.get(order), "corrections", corrections.getOrDefault(order, List.of()));
    answers(order + "/events", JsonMapper.shared().writeValueAsString(activity));
  }

  /** Responds to this search with HTTP 400. */
  public void rejectsSearch(String parameter, String value) {
    server.stubFor(
        get(urlPathEqualTo("/orders"))
            .withQueryParam(parameter, equalTo(value))
            .willReturn(okJson("{}").withStatus(400)));
  }

  /** Responds to requests for this order with HTTP 500. */
  public void failsFor(UUID order) {
    server.stubFor(get(urlPathEqualTo("/orders/" + order)).willReturn(serverError()));
  }

  private void answers(String path, String json) {
    server.stubFor(get(urlPathEqualTo("/orders/" + path)).willReturn(okJson(json)));
  }
}
