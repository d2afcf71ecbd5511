package id.kabar.orders.operations.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.email.EmailSettings;
import id.kabar.orders.security.Caller;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@WholeService
@Tag("slow")
@Tag("sql")
class SearchIT {

  @Autowired Shop shop;

  private final String lower = "s" + UUID.randomUUID().toString().substring(0, 8);
  private final String upper = lower.toUpperCase(Locale.ROOT);
  private final String address = lower + "@example.com";

  @Test
  void ignoresCaseSpacesAndALeadingHash() {
    String plain = pay(upper + "/Заказ 1");
    String hashed = pay("#" + upper + "-2");

    assertThat(ids("\u00a0# " + lower + "/Заказ\u00a01 ")).containsExactly(plain);
    assertThat(ids(lower + "-2")).containsExactly(hashed);
    assertThat(ids("#" + lower + "-2")).containsExactly(hashed);
    assertThat(shop.get("/orders?orderNumber=" + lower + "-2").json().get("orders")).isEmpty();
  }

  @Test
  void findsLettersOutsideAsciiInAnotherCase() {
    String order = pay("ЗАКАЗ-" + upper);

    assertThat(ids("заказ-" + lower)).containsExactly(order);
  }

  @Test
  void exactMatchesPrecedeLongerNumbers() {
    String typed = pay(lower + "1");
    String otherCase = pay(upper + "1");
    List<String> longer = List.of(pay(upper + "10"), pay(upper + "11"));
    pay(upper + "2");

    assertThat(ids(lower + "1")).containsExactly(typed, otherCase, longer.get(1), longer.get(0));
    assertThat(search(lower + "1").findValuesAsString("exact"))
        .containsExactly("true", "true", "false", "false");
  }

  @Test
  void keepsTheExactMatchWhenMoreMatchThanFit() {
    String exact = pay(upper);
    assertThat(search(lower).get("more").asBoolean()).isFalse();
    shop.sql()
        .update(
            """
            insert into orders (id, version, customer_email, total_amount, currency, status, created_at, order_number)
            select gen_random_uuid(), 0, ?, 1, 'IDR', 'PENDING', now(), ? || n from generate_series(1, 30) n
            """,
            address,
            upper);
    try {
      assertThat(ids(lower)).hasSize(Search.MAX_MATCHES).startsWith(exact);
      assertThat(search(lower).get("more").asBoolean()).isTrue();
    } finally {
      shop.sql()
          .update(
              "delete from orders where customer_email = ? and version = 0 and paid_at is null",
              address);
    }
  }

  @Test
  void saysThatMoreMayMatchWhenOneOrdersParcelsFillTheLimit() {
    String shipment = "{'orderNumber': '%s', 'reference': '%s', 'trackingNumber': 'JP%s%s'}";
    pay("A" + upper);
    String busy = pay("B" + upper);
    shop.report("/shipments", shipment, "A" + upper, "A", upper, "A");
    for (int parcel = 0; parcel <= Search.MAX_MATCHES; parcel++) {
      shop.report("/shipments", shipment, "B" + upper, parcel, upper, "B" + parcel);
    }

    assertThat(ids("jp" + lower)).contains(busy);
    assertThat(search("jp" + lower).get("more").asBoolean()).isTrue();
  }

  @Test
  void wildcardsAreText() {
    pay(upper + "ab");
    Map<String, String> orders =
        Map.of("%", pay(upper + "%b"), "_", pay(upper + "_b"), "\\", pay(upper + "\\b"));

    orders.forEach((sign, order) -> assertThat(ids(lower + sign)).containsExactly(order));
  }

  @Test
  void findsTrackingNumbersKeysIdsAndAddresses() {
    String order = pay("INV/" + upper);
    String shipment = "{'orderNumber': 'INV/%s', 'reference': '%s'%s}";
    shop.report("/shipments", shipment, upper, "A", ", 'trackingNumber': 'JP 12 " + upper + "'");
    shop.report("/shipments", shipment, upper, "B", "");
    shop.report("/shipments", shipment, upper, "B", ", 'trackingNumber': 'LATER" + upper + "'");
    Shop.Response email = request("Reset/" + upper, "other-" + address);

    assertThat(matches("jp12" + lower)).containsExactly(order + " TRACKING_NUMBER");
    assertThat(matches("later " + lower)).containsExactly(order + " TRACKING_NUMBER");
    assertThat(matches("reset/" + lower)).containsExactly(email.text("id") + " KEY");
    assertThat(matches(order.toUpperCase(Locale.ROOT))).containsExactly(order + " ID");
    assertThat(matches(email.text("eventId"))).containsExactly(email.text("id") + " ID");
    assertThat(matches(upper + "@EXAMPLE.com")).containsExactly(order + " ADDRESS");
    assertThat(matches("Other-" + address)).containsExactly(email.text("id") + " ADDRESS");
  }

  @Test
  void findsRejectedReportsInTheSameWay() {
    shop.report("/shipments", "{'orderNumber': '#%s_1', 'reference': 'A'}", upper);

    assertThat(search(lower + "_").get("rejectedReports").findValuesAsString("orderNumber"))
        .containsExactly("#" + upper + "_1");
    assertThat(search(lower + "%").get("rejectedReports")).isEmpty();
  }

  @Test
  void findsARejectedEmailByItsInvalidAddressAndByItsReference() {
    shop.report(
        "/emails",
        "{'kind': 'note', 'key': 'k%s', 'reference': '#%s', 'to': '%s@gmail'}",
        lower,
        upper,
        lower);

    assertThat(List.of(lower, upper + "@GMAIL"))
        .allSatisfy(
            text ->
                assertThat(search(text).get("rejectedReports").findValuesAsString("emailReference"))
                    .containsExactly("#" + upper));
    assertThat(search(lower + "@gmail.example").get("rejectedReports")).isEmpty();
  }

  @Test
  void findsRejectedReportsByAnAddressInThemUntilItIsErased() {
    request("k" + lower, "Ani <" + address + ">\\u0000");
    shop.report("/payments", "{'orderNumber': 'n%s', 'customerEmail': '%s'}", lower, address);

    assertThat(search(address).get("rejectedReports").findValuesAsString("kind"))
        .containsExactly("payment", "email");
    assertThat(shop.sql().queryForList("select r::text from rejected_report r", String.class))
        .noneMatch(row -> row.contains(address));

    shop.post("/erasures", "{\"address\": \"" + address + "\"}", Shop.operator());

    assertThat(search(address).get("rejectedReports")).isEmpty();
  }

  @Test
  void namesFormerAddressesUntilTheCustomerIsErased() {
    String order = pay(upper);
    String email = request(upper, address).text("eventId");
    shop.report("/orders/" + order + "/corrections", "{'customerEmail': 'new-%s'}", address);
    String path = "/search/recipients?ids=" + order + "," + email + "," + UUID.randomUUID();

    JsonNode found = shop.get(path).json();
    assertThat(found.get("orders").findValuesAsString("address"))
        .containsExactly("new-" + address, address);
    assertThat(found.at("/emails/0/recipient").asString()).isEqualTo(address);
    assertThat(ids(address)).contains(order);

    shop.post(
        "/erasures", "{\"address\": \"" + address + "\", \"formerOnly\": false}", Shop.operator());

    assertThat(shop.get(path).body()).contains(upper).doesNotContain("@");
    assertThat(search(upper).toString()).contains(order).doesNotContain("@");
    assertThat(ids("erased@kabar.invalid")).isEmpty();
  }

  @Test
  void listsTheSubjectOfAMessageUntilItIsErased() {
    String event = message("'reference': '" + upper + "'", "Pesanan №7 <b>");

    assertThat(search(upper).at("/matches/0/eventId").asString()).isEqualTo(event);
    assertThat(listed(event).get("subject").asString()).isEqualTo("Pesanan №7 <b>");

    shop.post("/erasures", "{\"address\": \"" + address + "\"}", Shop.operator());

    assertThat(listed(event).get("subject").isNull()).isTrue();
  }

  @Test
  void listsTheDecodedSubjectOfAMimeMessageUnlessItIsPrivate() {
    String mime =
        Base64.getEncoder()
            .encodeToString(
                "From: shop@example.com\r\nSubject: =?utf-8?q?Caf=C3=A9?=\r\n\r\nHi\r\n"
                    .getBytes(UTF_8));
    String request = "{'key': '%s', 'to': '%s', 'reference': %s, 'message': {'mime': '%s'}}";
    String shown = shop.report("/emails", request, lower, address, "'7'", mime).text("eventId");
    String hidden = shop.report("/emails", request, upper, address, "null", mime).text("eventId");

    assertThat(listed(shown).get("subject").asString()).isEqualTo("Café");
    assertThat(listed(hidden).get("subject").isNull()).isTrue();
  }

  @Test
  void readsTheLongestSubjectFromAMessageOfVersion050() {
    String subject = "🎁".repeat(500);
    String event = message("'reference': '7'", subject);
    shop.sql()
        .update("update attachment set name = 'message.json' where event_id = ?::uuid", event);

    assertThat(listed(event).get("subject").asString()).isEqualTo(subject);
  }

  @Test
  void listsNoSubjectOfAPrivateOrSecretMessage() {
    String hidden = message("'kind': 'reset'", "Code z0ne");
    String secret = message("'reference': '7', 'secret': true", "Code z0ne");

    assertThat(listed(hidden).get("private").asBoolean()).isTrue();
    assertThat(List.of(listed(hidden), listed(secret), search(address)))
        .allSatisfy(shown -> assertThat(shown.toString()).contains(address).doesNotContain("z0ne"));
  }

  @Test
  void listsAStoredPrivateSubjectOnlyWithTheSettingAndTheScopeForSecrets() {
    String older = message("'kind': 'alert'", "Not stored");
    String newer = message("'kind': 'alert'", "Alert");
    shop.sql().update("update attachment set name = 'Alert' where event_id = ?::uuid", newer);
    UUID[] ids = {UUID.fromString(older), UUID.fromString(newer)};
    Caller caller = mock();
    var showing =
        new Recipients(
            JdbcClient.create(shop.sql()), new EmailSettings(Duration.ofDays(1), true), caller);

    assertThat(listed(newer).get("subject").isNull()).isTrue();
    assertThat(showing.of(ids).emails())
        .extracting(Recipients.OfEmail::subject)
        .containsOnlyNulls();
    when(caller.mayReadSecrets()).thenReturn(true);
    assertThat(showing.of(ids).emails())
        .extracting(Recipients.OfEmail::subject)
        .containsExactlyInAnyOrder(null, "Alert");
  }

  @Test
  void marksOnlyARecipientOutsideTheToHeaderAsCcOrBcc() {
    String mime =
        Base64.getEncoder()
            .encodeToString("To: a@example.com, B@example.com\r\n\r\nHi\r\n".getBytes(UTF_8));
    String request =
        "{'key': '%s', 'to': '%s@example.com', 'customerEmail': '%s', 'message': {'mime': '%s'}}";

    assertThat(List.of("a", "b", "shop"))
        .map(to -> shop.report("/emails", request, lower + to, to, address, mime).text("eventId"))
        .map(event -> listed(event).get("ccOrBcc").asBoolean())
        .containsExactly(false, false, true);
  }

  @Test
  void rejectsWhatCannotBeSearchedFor() {
    assertThat(List.of("", "%23%20", "a%00b", "a".repeat(301)))
        .allSatisfy(q -> assertThat(shop.get("/search?q=" + q).fieldsAtFault()).containsOnly("q"));
    assertThat(shop.get("/search/recipients?ids=x").status()).isEqualTo(400);
  }

  private String pay(String number) {
    var payment = Map.of("orderNumber", number, "customerEmail", address, "totalAmount", 1);
    return shop.post("/payments", JsonMapper.shared().writeValueAsString(payment)).text("id");
  }

  private Shop.Response request(String key, String to) {
    return shop.report("/emails", "{'kind': 'reset', 'key': '%s', 'to': '%s'}", key, to);
  }

  private JsonNode search(String text) {
    Shop.Response response = shop.get("/search?q=" + URLEncoder.encode(text, UTF_8));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.json();
  }

  private List<String> ids(String text) {
    return search(text).get("matches").findValuesAsString("id");
  }

  private List<String> matches(String text) {
    return search(text)
        .get("matches")
        .valueStream()
        .map(match -> match.get("id").asString() + " " + match.get("matchedBy").asString())
        .toList();
  }

  /** Returns its event id. */
  private String message(String fields, String subject) {
    return shop.report(
            "/emails",
            "{'key': '%s', 'to': '%s', %s, 'message': {'html': '%s', 'subject': '%s'}}",
            UUID.randomUUID(),
            address,
            fields,
            "é".repeat(7000),
            subject)
        .text("eventId");
  }

  private JsonNode listed(String event) {
    return shop.get("/search/recipients?ids=" + event).json().at("/emails/0");
  }
}
