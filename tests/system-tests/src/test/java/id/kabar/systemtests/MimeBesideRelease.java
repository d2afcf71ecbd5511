package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.ServiceClient;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows MIME messages past version 0.5.0, which does not know them. Their kind has templates. */
final class MimeBesideRelease {

  /** Those that neither expire nor are erased. */
  static final List<String> KEPT = List.of("private", "labelled");

  private final Kabar kabar;
  private final Map<String, String> events = new HashMap<>();

  MimeBesideRelease(Kabar kabar) {
    this.kabar = kabar;
  }

  void assertReleasedOrderServiceRejectsThem() throws SQLException {
    Map<String, Object> request = request("rejected", Map.of());
    kabar.shop().orders().call("POST", "/emails", request).expect(400);
    try (Connection shop = kabar.stack().postgres().connect("shop");
        PreparedStatement row =
            shop.prepareStatement("insert into kabar_outbox (type, payload) values ('email', ?)")) {
      row.setString(1, JsonMapper.shared().writeValueAsString(request));
      row.executeUpdate();
    }
    patiently("the failed row")
        .until(
            () -> kabar.databases().shopColumnsWith("message.mime").contains("kabar_outbox.error"));
  }

  /** Returns once the released notification-service has attempted each. */
  void requestBesideReleasedNotificationService() {
    post("private", Map.of());
    post("labelled", Map.of("reference", "1042"));
    post("secret", Map.of("secret", true));
    post("copy", Map.of("reference", "1042", "to", "archive@example.com"));
    post("old", Map.of("reference", "1042"));
    events.values().forEach(event -> kabar.awaitState(event, "UNSENT"));
  }

  void letTwoExpire() {
    assertThat(kabar.databases().columnsWith("content-old"))
        .containsExactlyInAnyOrder("attachment.name", "attachment.content");
    kabar.databases().ageMessage(events.get("old"));
    kabar.databases().expireSecrets();
  }

  /** Only a proof waits for the end of a retention, which is applied a minute after the start. */
  void assertReleasedOrderServiceRemovesTheirContent() {
    erase("copy");
    if (!Proof.LONG) {
      erase("old");
    }
    for (String name : List.of("copy", "secret", "old")) {
      patiently("no subject or body of " + name)
          .until(() -> kabar.databases().columnsWith("content-" + name), List::isEmpty);
    }
    erase("secret"); // its event still has the real expiry, and would wait for that hour
    assertThat(
            kabar
                .shop()
                .orders()
                .get("/emails/" + events.get("labelled") + "/events")
                .at("/events/0/data/dataExpired")
                .asBoolean())
        .as("the mark that keeps a rebuilt event from the templates")
        .isTrue();
  }

  void assertTheOthersArrive() {
    for (String name : KEPT) {
      List<JsonNode> emails = kabar.awaitMessages(addressOf(name), 1);
      assertThat(emails).hasSize(1);
      assertThat(emails.getFirst().required("subject").asString()).isEqualTo("content-" + name);
      assertThat(emails.getFirst().required("text").asString()).startsWith("Grüße");
    }
  }

  private void erase(String name) {
    ServiceClient.asOperator(kabar.stack().orders(), kabar.stack().operatorPassword())
        .post("/erasures", Map.of("address", addressOf(name)));
  }

  private void post(String name, Map<String, Object> fields) {
    events.put(
        name,
        kabar
            .shop()
            .orders()
            .call("POST", "/emails", request(name, fields))
            .expect(201)
            .json()
            .required("eventId")
            .asString());
  }

  private static Map<String, Object> request(String name, Map<String, Object> fields) {
    String email =
        "To: %s\nSubject: content-%s\nContent-Type: text/plain; charset=utf-8\n\nGrüße\n"
            .formatted(addressOf(name), name);
    Map<String, Object> request =
        new HashMap<>(Map.of("kind", "note", "key", "mime-" + name, "to", addressOf(name)));
    request.put(
        "message", Map.of("mime", Base64.getEncoder().encodeToString(email.getBytes(UTF_8))));
    request.putAll(fields);
    return request;
  }

  private static String addressOf(String name) {
    return "mime-" + name + "@example.com";
  }
}
