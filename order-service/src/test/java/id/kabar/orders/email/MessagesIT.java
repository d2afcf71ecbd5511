package id.kabar.orders.email;

import static id.kabar.orders.email.GivenMessages.mime;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.networknt.schema.InputFormat;
import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.event.EventSchemas;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.shopoutbox.report.GivenRows;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.report.Reports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
@Tag("slow")
@Tag("sql")
class MessagesIT {

  private static final String RESET =
      "'message': {'subject': 'z0ne', 'text': 'https://shop.example/z0ne'}";
  private static final String LOGO =
      "'attachments': [{'name': 'z0ne.txt', 'content': 'ejBuZQ==', 'contentId': '<logo@shop>'}]";

  private final String key = UUID.randomUUID().toString();
  private final String customer = key + "@example.com";

  @Autowired Shop shop;
  @Autowired DataExpiry expiry;
  @Autowired Reports reports;

  @Test
  void privateMessageIsInNoEventOrViewAndGetsNoOtherRecipient() throws IOException {
    Response email = send(RESET + ", " + LOGO + ", 'data': {'a': 'z0ne'}");
    String path = "/emails/" + email.text("id");

    assertThat(email.status()).isEqualTo(201);
    assertThat(email.text("kind")).isEqualTo("message");
    assertThat(email.text("expiresAt")).isEmpty();
    assertThat(email.text("warnings/0/field")).isEqualTo("data");
    assertThat(shop.payloadOf(email.text("id")))
        .contains("\"private\":true", "\"dataExpired\":true", "\"attachmentCount\":1,")
        .contains("\"messageBytes\":" + message(email).body().length())
        .doesNotContain("z0ne");
    assertRebuiltAsPublished(email);
    for (String view :
        List.of(path, path + "/events", path + "/customer", "/emails?key=" + key, search(key))) {
      assertThat(shop.get(view).body()).contains(customer).doesNotContain("z0ne", "sha256");
    }
    assertThat(shop.get(path).text("dataExpired")).isEqualTo("false");
    assertThat(shop.report(path + "/recipients", "{'to': 'budi@example.com'}").status())
        .isEqualTo(400);
    assertThat(message(email).text("text")).isEqualTo("https://shop.example/z0ne");
  }

  @Test
  void referenceIsALabelThatFindsTheMessageAndCreatesNoOrder() {
    Response email = send(RESET + ", " + LOGO + ", 'reference': '#R-" + key + "'");

    assertThat(shop.payloadOf(email.text("id"))).doesNotContain("private", "z0ne", "orderId");
    Response found = shop.get(search("r-" + key));
    assertThat(found.text("matches/0/id")).isEqualTo(email.text("id"));
    assertThat(found.text("matches/0/matchedBy")).isEqualTo("REFERENCE");
    Response listed = shop.get("/emails?reference=%23R-" + key);
    assertThat(listed.json().at("/emails/0/attachments")).hasSize(1);
    assertThat(listed.text("emails/0/attachments/0/contentId")).isEqualTo("logo@shop");
    assertThat(shop.get("/emails?kind=other&reference=%23R-" + key).json().get("emails")).isEmpty();
    assertThat(shop.get("/emails?reference=other&to=" + customer).json().get("emails")).isEmpty();
    assertThat(shop.get("/emails?reference=other&key=" + key).json().get("emails")).isEmpty();
    assertThat(shop.get("/orders?orderNumber=%23R-" + key).json().get("orders")).isEmpty();
  }

  @Test
  void repeatedKeyKeepsTheFirstContentWithoutAWarning() {
    Response first = send(RESET + ", 'reference': 7");
    Response repeated = send("'message': {'subject': 'b', 'html': 'b'}, 'reference': 7, " + LOGO);

    assertThat(repeated.status()).isEqualTo(200);
    assertThat(repeated.body()).isEqualTo(first.body());
    assertThat(message(first).text("subject")).isEqualTo("z0ne");
    assertThat(shop.eventsOf(first.text("id"))).isEqualTo(1);
    assertThat(send(RESET + ", 'reference': 8").fieldsAtFault()).containsExactly("reference");
  }

  @Test
  void messageUnderTheKeyOfATemplateEmailHasAWarning() {
    send("'kind': 'note'");

    assertThat(send("'kind': 'note', " + RESET).text("warnings/0/field")).isEqualTo("message");
  }

  @Test
  void erasingTheCustomerErasesAMessageToStaffAboutThem() {
    Response email =
        shop.report(
            "/emails",
            "{'key': '%s', 'to': 'staff-%s', 'reference': 7, 'customerEmail': '%s', %s}",
            key,
            customer,
            customer.toUpperCase(Locale.ROOT),
            RESET);
    assertThat(shop.payloadOf(email.text("id"))).doesNotContainIgnoringCase("\"" + customer);

    Response erased = erase(customer);

    assertThat(erased.text("emailIds/0")).isEqualTo(email.text("id"));
    assertThat(erased.text("attachments")).isEqualTo("0");
    assertThat(message(email).type()).isEqualTo("customer-erased");
    assertThat(stored()).doesNotContainIgnoringCase(customer).doesNotContain("7a306e65");
  }

  @Test
  void messageOfAnOrderIsErasedWithIt() throws IOException {
    shop.report(
        "/payments",
        "{'orderNumber': '%s', 'customerEmail': '%s', 'totalAmount': 5}",
        key,
        customer);
    Response email =
        shop.report("/emails", "{'key': '%s', 'orderNumber': '%s', %s}", key, key, RESET);
    assertThat(shop.get("/emails/" + email.text("id")).json().has("private")).isFalse();
    assertRebuiltAsPublished(email);

    erase(customer);

    assertThat(message(email).type()).isEqualTo("customer-erased");
  }

  @Test
  void secretMessageIsDeletedAtItsExpiry() {
    Response email = send(RESET + ", " + LOGO + ", 'secret': true");
    assertThat(shop.get("/emails/" + email.text("id") + "/secret").json().has("details"))
        .as("version 0.4.0 would render a template with them")
        .isFalse();
    expiry.pruneSecrets();
    assertThat(message(email).status()).isEqualTo(200);

    shop.sql().update("update email_request set expires_at = created_at where key = ?", key);
    expiry.pruneSecrets();

    await().untilAsserted(() -> assertThat(stored()).doesNotContain("7a306e65", "z0ne"));
    assertThat(send(RESET + ", 'secret': true").text("warnings/0/field")).isEqualTo("key");
  }

  @Test
  void expiredMessageIsMarkedInItsViewAndEvent() {
    Response email = send(RESET);
    shop.sql()
        .update(
            "update attachment set content = null where event_id = ?::uuid", email.text("eventId"));

    assertThat(message(email).type()).isEqualTo("attachment-expired");
    assertThat(shop.get("/emails/" + email.text("id")).text("dataExpired")).isEqualTo("true");
    assertThat(
            shop.get("/emails/" + email.text("id") + "/events").text("events/0/data/messageBytes"))
        .isEqualTo("0");
  }

  @Test
  void largestMessageFitsBesideTheLargestFilesInARequestAndARow() {
    String references = "<a@shop.example> ".repeat(40).strip();
    String body =
        """
        {"key": "%s", "to": "%s", %s,
         "message": {"subject": "a", "html": "%s", "headers": {"References": "%s"}}}
        """;
    String escaped = "\\u8acb".repeat(349_525); // as Python and PHP write it
    String files = GivenAttachments.field(5 * 1024 * 1024);

    Response email =
        shop.post("/emails", body.formatted(key, customer, files, escaped, references));
    byte[] row =
        body.formatted("row-" + key, customer, files, escaped, references)
            .getBytes(StandardCharsets.UTF_8);

    assertThat(email.status()).as(email.body()).isEqualTo(201);
    assertThat(message(email).text("html")).isEqualTo("請".repeat(349_525));
    assertThat(message(email).text("headers/References")).isEqualTo(references);
    assertThat(
            reports.apply(
                "email",
                row,
                GivenRows.withKey("1@" + GivenRows.unusedTime()),
                Duration.ofHours(1)))
        .isInstanceOf(Outcome.Accepted.class);
  }

  @Test
  void deeplyNestedMessageIsRejected() {
    String nested = "[".repeat(50_000) + "]".repeat(50_000);

    assertThat(send("'message': {'text': 'a', 'html': " + nested + "}").fieldsAtFault())
        .containsExactly("message.html");
  }

  @Test
  void mimeMessageHasItsOwnRouteAndMarksItsEvent() throws IOException {
    String headers = "Subject: z0ne\r\nMessage-ID: <1@shop>\r\nPrecedence: bulk\r\n";
    Response email = send(mime(headers + "\r\né\r\n"));

    assertThat(send(RESET).body()).as("repeated in the other form").isEqualTo(email.body());
    assertThat(mimeOf(email).body())
        .isEqualTo(headers + "X-Kabar-Envelope-To: " + customer + "\r\n\r\né\r\n");
    assertThat(mimeOf(email).header("Content-Type")).contains("message/rfc822");
    assertThat(message(email).status()).isEqualTo(404);
    assertThat(shop.payloadOf(email.text("id")))
        .contains("\"dataExpired\":true", "\"mime\":true,\"messageId\":\"<1@shop>\",\"bulk\":true")
        .doesNotContain("attachmentCount");
    assertRebuiltAsPublished(email);
    assertThat(shop.get("/emails/" + email.text("id")).body())
        .contains("\"mime\":true", "\"dataExpired\":false");
    assertThat(stored()).as("a private subject").doesNotContain("z0ne");
  }

  @Test
  void bccCopyIsErasedWithTheCustomerInItsToHeader() {
    Response email =
        shop.report(
            "/emails",
            "{'key': '%s', 'to': 'archive@shop.example', 'reference': 7, %s}",
            key,
            mime("To: Ani <" + customer + ">\nSubject: For z0ne\nMessage-ID: <z0ne@shop>\n\na"));
    assertThat(stored()).contains("For z0ne");

    assertThat(erase(customer).text("attachments")).isEqualTo("0");

    assertThat(mimeOf(email).type()).isEqualTo("customer-erased");
    assertThat(stored() + shop.payloadOf(email.text("id")))
        .doesNotContain(customer, "z0ne", "7a306e65");
  }

  @Test
  void erasingAFormerAddressOverwritesOnlyItAmongTheRecipientsOfAMimeMessage() {
    String written =
        "Subject: é $1\r\nto: x" + customer + ",\r\n Ani <%s>\r\n%s\r\nTo: " + customer + "\r\n";
    Response email =
        send("'reference': 7, " + mime(written.formatted(customer.toUpperCase(Locale.ROOT), "")));
    shop.report("/emails/" + email.text("id") + "/recipients", "{'to': 'budi@example.com'}");

    shop.post(
        "/erasures", "{\"address\": \"" + customer + "\", \"formerOnly\": true}", Shop.operator());

    String erased = "x".repeat(customer.length());
    assertThat(mimeOf(email).body())
        .isEqualTo(written.formatted(erased, "X-Kabar-Envelope-To: " + erased + "\r\n"));
  }

  @Test
  void laterMimeMessageDoesNotBringAnErasedFormerAddressBack() {
    shop.report(
        "/payments",
        "{'orderNumber': '%s', 'customerEmail': '%s', 'totalAmount': 5}",
        key,
        customer);
    shop.report("/corrections", "{'orderNumber': '%s', 'customerEmail': 'budi@example.com'}", key);
    shop.post(
        "/erasures", "{\"address\": \"" + customer + "\", \"formerOnly\": true}", Shop.operator());

    Response email =
        send("'orderNumber': '" + key + "', " + mime("To: " + customer + "\nSubject: a\n\nb"));

    assertThat(mimeOf(email).body()).isEqualTo("Subject: a\r\n\r\nb\r\n");
  }

  @Test
  void largestMimeMessageFitsInARequestAndARow() {
    String largest =
        ("Subject: a\n\n" + ("x".repeat(75) + "?\n").repeat(100_000))
            .substring(0, MimeReader.MAX_BYTES);
    String body = "{%s, \"key\": \"%s\", \"to\": \"%s\"}";

    assertThat(send(mime(largest + "x")).text("detail")).contains("7 MiB");
    assertThat(shop.get("/rejected-reports").body()).contains("message/" + key);
    Response email =
        shop.post("/emails", body.formatted(mime(largest), key, customer), "Idempotency-Key", key);
    byte[] row =
        body.formatted(mime(largest), "row-" + key, customer).getBytes(StandardCharsets.UTF_8);

    assertThat(email.status()).as(email.body()).isEqualTo(201);
    assertThat(mimeOf(email).body().lines().skip(2).toList())
        .isEqualTo(largest.lines().skip(1).toList());
    assertThat(
            reports.apply(
                "email",
                row,
                GivenRows.withKey("1@" + GivenRows.unusedTime()),
                Duration.ofHours(1)))
        .isInstanceOf(Outcome.Accepted.class);
  }

  @Test
  void oneRequestReturnsTheAvailableMessagesAsTheSingleRoutesDo() {
    Response fields = send(RESET + ", " + LOGO);
    Response raw = sendMime("raw", customer, "Subject: a\r\n\r\nb");
    Response erased = sendMime("erased", "erased-" + customer, "Subject: a\r\n\r\nb");
    erase("erased-" + customer);

    Response all = messages(UUID.randomUUID() + "," + eventIds(fields, erased, raw));

    assertThat(all.header("Content-Type")).contains("application/vnd.kabar.messages");
    assertThat(all.body())
        .isEqualTo(
            part(fields, "application/json", message(fields))
                + part(raw, "message/rfc822", mimeOf(raw)));
    assertThat(messages(eventIds(erased)))
        .returns(200, Response::status)
        .returns("", Response::body);
  }

  @Test
  void oneRequestForMessagesIsBoundedInBytesAndIds() {
    String line = "x".repeat(98) + "\r\n";
    Response huge = sendMime("huge", customer, "Subject: a\r\n\r\n" + line.repeat(6000));
    Response first = sendMime("first", customer, "Subject: a\r\n\r\n" + line.repeat(3000));
    Response second = sendMime("second", customer, "Subject: a\r\n\r\n" + line.repeat(3000));
    String id = eventIds(first);

    for (String ids :
        List.of(
            eventIds(huge, first, second),
            id + ("," + id).repeat(99),
            id + ",," + eventIds(second))) {
      assertThat(messages(ids).body()).isEqualTo(part(first, "message/rfc822", mimeOf(first)));
    }
    assertThat(messages(id + ("," + id).repeat(100)).fieldsAtFault()).containsExactly("ids");
    assertThat(messages("none").status()).isEqualTo(400);
  }

  private Response sendMime(String name, String to, String email) {
    return shop.post(
        "/emails", "{\"key\": \"%s\", \"to\": \"%s\", %s}".formatted(name + key, to, mime(email)));
  }

  private Response messages(String eventIds) {
    return shop.get("/events/messages?ids=" + eventIds);
  }

  private static String eventIds(Response... emails) {
    return String.join(",", Stream.of(emails).map(it -> it.text("eventId")).toList());
  }

  private static String part(Response email, String type, Response single) {
    return email.text("eventId") + " " + type + " " + single.body().length() + "\n" + single.body();
  }

  @Test
  void newMessageWithABinaryPartIsRejectedUnlessItKeepsItsBytes() {
    Response rejected = send(withBinaryPart("a\nb"));

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.fieldsAtFault()).containsExactly("message.mime");
    assertThat(rejected.text("errors/0/message")).contains("part 2 (application/pdf)", "Base64");
    assertThat(shop.get("/rejected-reports").body()).contains(key);
    assertThat(stored()).isEqualTo("[]");

    assertThat(mimeOf(send(withBinaryPart("\0a\r\n.b"))).body())
        .endsWith("binary\r\n\r\n\0a\r\n.b\r\n--b--\r\n");
    assertThat(send(withBinaryPart("a\nb")).status()).as("a repeat").isEqualTo(200);
  }

  @Test
  void rowWithADamagedPartFailsAloneUnlessARestoreHasLostIt() {
    byte[] payload =
        "{\"key\": \"%s\", \"to\": \"%s\", %s}"
            .formatted(key, customer, withBinaryPart("a\rb"))
            .getBytes(StandardCharsets.UTF_8);
    RowOrigin row = GivenRows.withKey("1@" + GivenRows.unusedTime());
    var lost =
        new RowOrigin(row.key(), row.createdAt(), row.takenAt(), true, true, false, List.of());

    assertThat(reports.applyGroup(new LinkedHashMap<>(Map.of(row, payload)))).isEmpty();
    assertThat(reports.apply("email", payload, row, Duration.ZERO))
        .isInstanceOfSatisfying(
            Outcome.Rejected.class,
            it -> assertThat(it.error()).contains("message.mime", "part 2 (application/pdf)"));
    assertThat(reports.apply("email", payload, lost, Duration.ZERO))
        .isInstanceOf(Outcome.Accepted.class);
    assertThat(reports.apply("email", payload, row, Duration.ZERO))
        .as("a repeat of the stored email")
        .isInstanceOf(Outcome.Accepted.class);
  }

  private static String withBinaryPart(String content) {
    return mime(
        """
        \ufeffContent-Type: multipart/mixed; boundary=b

        --b

        Hello
        --b
        Content-Type: application/pdf
        Content-Transfer-Encoding: binary

        %s
        --b--"""
            .formatted(content));
  }

  private Response mimeOf(Response email) {
    return shop.get("/events/" + email.text("eventId") + "/mime");
  }

  private Response send(String fields) {
    return shop.report("/emails", "{'key': '%s', 'to': '%s', %s}", key, customer, fields);
  }

  private Response message(Response email) {
    return shop.get("/events/" + email.text("eventId") + "/message");
  }

  private static String search(String text) {
    return "/search?q=" + text;
  }

  private Response erase(String address) {
    return shop.post("/erasures", "{\"address\": \"" + address + "\"}", Shop.operator());
  }

  /** The email's rows as text, in which the content of a file is hexadecimal. */
  private String stored() {
    return shop.sql()
        .queryForList(
            "select e::text, a::text from email_request e left join attachment a using (event_id) where key = ?",
            key)
        .toString();
  }

  private void assertRebuiltAsPublished(Response email) throws IOException {
    // Reading the feed numbers its new events.
    while (shop.get("/events?after=" + Long.MAX_VALUE).json().get("hasMore").asBoolean()) {}
    String rebuilt = shop.get("/events/" + email.text("eventId")).text("value");

    assertThat(rebuilt)
        .isEqualTo(
            shop.sql()
                .queryForObject(
                    "select payload::text from outbox_event where id = ?::uuid",
                    String.class,
                    email.text("eventId")));
    assertThat(
            EventSchemas.schema(EventSchemas.schemaOf("EmailRequested"))
                .validate(rebuilt, InputFormat.JSON))
        .isEmpty();
  }
}
