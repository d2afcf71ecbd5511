package id.kabar.orders.attachment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
@Tag("slow")
@Tag("sql")
class AttachmentsIT {

  @Autowired Shop shop;
  @Autowired Attachments attachments;

  private final String number = UUID.randomUUID().toString();
  private final String order =
      "'orderNumber': '%s', 'customerEmail': '%s@example.com', 'totalAmount': 100"
          .formatted(number, number);

  @Test
  void everyEventCarriesOnlyTheSummaryOfItsOwnFiles() {
    String id = shop.report("/orders", "{%s, 'payLater': true, %s}", order, file("1")).text("id");
    String path = "/orders/" + id;
    shop.report(path + "/pay", "{%s}", file("22"));
    shop.report(path + "/shipments", "{'reference': 'P', %s}", file("333"));
    shop.report(path + "/shipments", "{'reference': 'P', 'trackingNumber': 'T', %s}", file("4444"));
    shop.report(path + "/refunds", "{'reference': 'R', 'amount': 1, %s}", file("55555"));
    shop.report(path + "/refunds", "{'reference': 'S', 'amount': 1}");

    assertThat(shop.inOutbox(id, "attachmentBytes")).containsExactly("1", "2", "3", "4", "5", null);
    assertThat(shop.inOutbox(id, "attachments")).containsOnlyNulls();
    List<String> events = shop.inOutbox(id, "eventId");
    assertThat(events.subList(0, 5))
        .map(event -> download(event).body())
        .containsExactly("1", "22", "333", "4444", "55555");
    assertThat(download(events.getLast()).status()).isEqualTo(404);
    assertThat(shop.get(path + "/events").text("events/2/data/attachmentBytes")).isEqualTo("3");
  }

  @Test
  void expiryRemovesNameAndContentButTheEventIsRebuiltTheSame() {
    String id = pay(file("invoice")).text("id");
    String event = eventOf(id);
    attachments.expire();
    assertThat(attachments.of(UUID.fromString(event)).getFirst().name()).isEqualTo("請求書.txt");

    shop.sql()
        .update(
            "update attachment set created_at = now() - interval '30 days' where event_id = ?::uuid",
            event);
    attachments.expire();

    assertThat(download(event).status()).isEqualTo(410);
    assertThat(download(event).type()).isEqualTo("attachment-expired");
    Response list = shop.get("/events/" + event + "/attachments");
    assertThat(list.text("attachments/0/available")).isEqualTo("false");
    assertThat(list.text("attachments/0/name")).isEmpty();
    await()
        .untilAsserted(
            () -> {
              shop.get("/events"); // numbers the next page of events
              assertThat(shop.get("/events/" + event).text("value")).isEqualTo(shop.payloadOf(id));
            });
  }

  @Test
  void erasureByAnyVersionRemovesFilesAndTheOrderTakesNoMore() {
    String id = pay(file("invoice")).text("id");

    shop.sql()
        .update("update orders set customer_email = 'erased@kabar.invalid' where id = ?::uuid", id);

    assertThat(download(eventOf(id)).status()).isEqualTo(410);
    assertThat(download(eventOf(id)).type()).isEqualTo("customer-erased");
    Response refund =
        shop.report("/orders/" + id + "/refunds", "{'reference': 'R', 'amount': 1, %s}", file("x"));
    assertThat(refund.text("warnings/0/message")).contains("causes no email");
    assertThat(shop.inOutbox(id, "attachmentCount")).containsExactly("1", null);
  }

  @Test
  void repeatedRequestIsWarnedOnlyIfItsFilesDiffer() {
    String id = pay(file("invoice")).text("id");

    assertThat(pay(file("invoice")).json().has("warnings")).isFalse();
    Response other = pay(file("other"));
    assertThat(other.status()).isEqualTo(200);
    assertThat(other.text("warnings/0/message")).contains("an earlier request");
    assertThat(download(eventOf(id)).body()).isEqualTo("invoice");
  }

  @Test
  void filesWithoutAnEmailAreNeverDroppedSilently() {
    assertThat(shop.report("/orders", "{%s, %s}", order, file("x")).fieldsAtFault())
        .containsExactly("attachments");
    assertThat(pay("'notify': false, " + file("x")).text("warnings/0/message"))
        .contains("causes no email");
    Response cancelled = shop.report("/orders/" + shop.placeOrder() + "/cancel", "{%s}", file("x"));
    assertThat(cancelled.text("warnings/0/message")).contains("causes no email");
  }

  @Test
  void invalidAttachmentRejectsEvenAnOptionalBody() {
    String id = shop.placeOrder();

    Response invalid = shop.report("/orders/" + id + "/pay", "{%s}", file(""));

    assertThat(invalid.fieldsAtFault()).containsExactly("attachments[0].content");
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
    assertThat(shop.get("/orders/" + id + "/events").json().path("rejectedReports")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/pay", "/cancel"})
  void misplacedFileRejectsAnOptionalBody(String action) {
    String id = shop.placeOrder();
    String path = "/orders/" + id + action;

    for (String name : List.of("attachment", "Attachments")) {
      String body = "{" + file("x").replace("attachments", name);
      assertThat(shop.report(path, "%s}", body).body()).contains("must be named attachments");
      assertThat(shop.report(path, "%s,", body).type()).isEqualTo("malformed-json");
    }
    assertThat(postForm(path, "; filename=\"invoice.pdf\"").body()).contains("Base64");
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
    assertThat(postForm(path, "").status()).isEqualTo(200);
  }

  private Response postForm(String path, String parameters) {
    String form = "--b\r\nContent-Disposition: form-data; name=\"file\"%s\r\n\r\nx\r\n--b--\r\n";
    return shop.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + shop.port() + path))
            .header("Content-Type", "multipart/form-data; boundary=b")
            .POST(BodyPublishers.ofString(form.replace("%s", parameters))));
  }

  private Response pay(String fields) {
    return shop.report("/payments", "{%s, %s}", order, fields);
  }

  private String eventOf(String order) {
    return shop.inOutbox(order, "eventId").getFirst();
  }

  private Response download(String event) {
    return shop.get("/events/" + event + "/attachments/0");
  }

  private static String file(String content) {
    return "'attachments': [{'name': '請求書.txt', 'content': '%s'}]"
        .formatted(Base64.getEncoder().encodeToString(content.getBytes(UTF_8)));
  }
}
